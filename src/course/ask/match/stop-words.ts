/**
 * The words that the search ignores, because they do not indicate a question's subject: grammatical
 * words, words used to ask or be polite, and everyday verbs and adjectives.
 */

const ENGLISH = `
a able about above absolute accept access accomplish according accordingly account achieve across act action actual
actually additional address advantage advice affect after again against ago algorithm all allow almost already also
alternative always am among amount an and another answer any anybody anymore anyone anything anyway anywhere app
apparent appear application apply approach are aren arise around arrive article as ask aspect assume at attempt
automatic avoid aware away back bad based basic basically be became because become been before begin beginner behave
behavior behaviour being believe benefit best better between big bit book both bring broken but by call came can
cannot care case cases cause certain check claim clarify classify clear clue cluster code come command common
compare comparison complete complex concept concern conclude condition config configure confuse confusion consider
contain context continue contradict correct could couldn couple create criteria curious current currently d data
deal decide decrease define definition depend describe design desire despite detail determine device did didn differ
difference different difficult direct disadvantage discuss distributed do doc documentation does doesn doing don
done doubt drawback due during e each easy effect efficient eg either elaborate else enable encounter enforce enough
ensure entire environment especially essential etc even event ever every evict exact exactly execute exist expect
experience explain explanation extra face fact fall far feature feel few field find fine finish first fix following
for forever form found from full function fundamental further furthermore future g general get give given go
goal goes going gone good got great guarantee guess had handle happen hard has have having he hello help her here
high him his hold hope how however huge i idea identical ie if ignore imagine immediate impact implement
implementation implication imply important improve in include including increase indicate individual infinite inform
information initial inside instead intend interest internally interval into intuition involve is isn issue it item
its itself just keep kind know large later layman learn least leave left let level likely limit line list little ll
logic long look lot low m made main maintain make manage many matter may maybe me mean meaning meant mechanism
mention message method middle might mine moment more most move much multiple must my name nature near necessary need
neither never newly next no non nor normal not nothing notice now null number object observe obtain obviously occur
of off offer often ok on once one only onto operation opinion option or original other otherwise our out outside
over overall paper part particular pass people per perfect perform perhaps period permanent place plan please point
possible potential practice present preserve presume pretty prevent principle probably problem proceed process
production project proper property proposal protocol provide purpose put question quick quite raise rare rather re
reach real realize really reason receive recent recommend record reduce refer reflect regard regarding relate
related relation relationship relative relevant rely remain reply report request require respect respond response
rest result return right risk role row rule run s safety said same satisfy say scenario second section see seem seen send
sense serve set setup several shall she short should shouldn show side similar simple simply since situation slight
small so solution solve some somebody somehow someone something sometimes soon sort sound source specific standard
start state statement status stay still stop store strategy subsequent succeed success successful successfully such
sudden sufficient suggest suitable support suppose sure system t take task technical technique tell temporary test
than thank that the their them then theory there therefore these they thing think this those though through
throughout thus till tiny to together too topic total totally treat trigger trouble true try turn type typically
unable unclear under understand understanding unexpected unique unless until up upon us usage use used useful user
using usually valid value various ve verify versus very via view violate vs want was wasn way we well were what
whatever when where whereas whether which while who whole whom whose why will window wish with within without won
wonder word work worry worse worth would wouldn yes yet you your
advise afraid anyhow appreciate colleague dear document dumb enlighten folks friend guy hey illuminate
lead_ light misunderstand naive newbie noob position shed silly sorry stand hurt minute safe struggle stupid temporarily`;

const HINGLISH = `
aa aap aapka aasan aata aate aati aaya ab abhi agar aisa aise antar apna apne apni asan aur baad baare bahut ban
bane banega banne banta bante bas bata bataiye batao beech bhai bhasha bhej bhejna bhi bina bolte chahiye chal chala
chale chalega chali chalta chalti de dega deta dete deti dikh dikha dikhata dikhate dikhe dikhega dikhta dikhti diya
ek fark farq fayda gaya gaye gayi hai hain hamesha har hein hi ho hoga hoge hogi hokar hona hone hoon hota hote hoti
hu hua hue hui hum hun hy iska iske isme ja jaa jaata jaate jaati jaaye jaayega jaayein jab jaisa jaise jata jate
jati jaye jayega jayegi jayen jis jise jisse jo ka kaam kab kabhi kabse kaha kahan kahte kaisa kaise kar kare karega
karegi karein karen karenge karke karna karne karo karoon karta karte karti karu karun kaun kaunsa kaunsi ke kehte
kese ki kis kise kisi kiska kiski kitna kiya kiye ko koi kon konsa kuch kya kyo kyon kyu kyun kyunki lagta lagti le
lekin leta liye logon mai matlab mein mera mere meri mil milega milta muje mujhe na nahi nahin ne nhi padega padta padti
par pe pehle phir raha rahe rahega rahi rakhna rakhte rehta sa sab sahi sakega sakegi sakta sakte sakti samajh
samjha samjhaiye samjhao sawaal sawal se shabdon sirf tab tak taraf tarah tha thi thoda toh us uska uske wahan wajah
wala wale wali wapas wo woh ya yaar yah yahan ye yeh zaroorat zaroori zaruri`;

const HINDI = `
अंतर अगर अपना अपनी अपने अब अभी अर्थ आ आता आती आते आप आया आवश्यक आसान इस इसका इसके इसमें इस्तेमाल उपयोग उस उसका उसके
एक ऐसा ऐसे और कब कभी कर करके करता करती करते करना करने करूँ करें करेगा कहते कहाँ का काम कारण कि कितना किया किस किसका
किसको किसी किसे की कुछ कृपया के कैसा कैसे को कोई कौन क्या क्यों क्योंकि गई गए गया चल चलता चलेगा चाहिए जब ज़रूरत
ज़रूरी जा जाए जाएँ जाएगा जाएगी जाता जाती जाते जाने जैसे जो डेटा तक तब तरह तो था थी थे दिख दिखता दिखती दिखा दिखेगा
दिया दे देता देती देते न नहीं ने पड़ता पर पहले फ़र्क़ फ़ायदा फिर बताइए बताओ बन बनता बनते बने बनेगा बहुत बाद बारे
बिना बीच भाषा भी मतलब मिलता मिलेगा मुझे में मेरा मेरी मेरे मैं यदि यह यहाँ या ये रखते रखना रहता रहा रही रहे लगता
लगती लिए ले लेकिन लोग वजह वह वहाँ वाला वाली वाले वे शब्दों संभव सकता सकती सकते सकेगा सब समझ समझाइए समझाओ सरल सवाल सा
सिर्फ़ सिस्टम से स्थिति हम हमेशा हर ही हुआ हुई हुए हूँ है हैं हो होंगे होगा होगी होता होती होते होना होने`;

export const STOP_WORDS = `${ENGLISH} ${HINGLISH} ${HINDI}`;

/**
 * Idioms that the search ignores. Each contains a word that would otherwise be taken for a
 * technical concept, such as "term" or "read".
 */
export const STOP_PHRASES = ['in terms of', 'figure out', 'have read', 'lead to'];

/**
 * Words that mean "there is no quorum" when they come shortly before a word for quorum. `t` is what
 * remains of “can’t” or “doesn’t” after splitting at the apostrophe.
 */
export const QUORUM_NEGATIONS =
  'no not t cannot without unable lose loses losing lost loss bina बिना';
