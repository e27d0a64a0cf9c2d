/**
 * Adds the texts of answers to the lesson texts. An answer is a short lesson on a common question.
 * Its texts come from three places: the texts about its subject, its own captions, and the full
 * lesson that it is based on.
 */
import { DATABASE_MODELS } from '../../../content/answers/database-models.ts';
import { DATABASES } from '../../../content/answers/databases.ts';
import {
  SCRIPTED_ANSWERS,
  lessonIdOfAnswer,
  sceneOfAnswer,
} from '../../../content/answers/list.ts';
import type { DatabaseModelId } from '../../../content/answers/database-models.ts';
import type { ScriptedAnswer, SceneId } from '../../../content/answers/list.ts';
import { loadBugMessages } from '../../../../ui/text/bugs/load.ts';
import { loadDatabaseText } from '../../../learn/databases/text/settings/load.ts';
import { upperFirst } from '../../../../ui/text/datatypes/record.ts';
import type { Language } from '../../../../ui/text/load.ts';
import { loadQuestionText } from '../../../content/answers/text/questions/load.ts';
import { SAFEGUARD_NAMES } from '../../../../ui/text/safeguard-names.ts';
import { loadSceneText } from '../../../content/answers/text/scenes/load.ts';
import type { LearnMessages } from './all-en.ts';

type Words = Readonly<Record<string, string>>;
type ByScene = Readonly<Partial<Record<SceneId, readonly (string | null)[]>>>;

const numbered = (key: string, texts: readonly (string | null)[] = []): Words =>
  Object.fromEntries(texts.flatMap((text, index) => (text ? [[`${key}${index + 1}`, text]] : [])));

export async function withAnswerTexts(
  text: LearnMessages,
  language: Language,
): Promise<LearnMessages> {
  const [scenes, questions, bugs, databases] = await Promise.all([
    loadSceneText(language),
    loadQuestionText(language),
    loadBugMessages(language),
    loadDatabaseText(language),
  ]);

  function headingOf({ subject }: ScriptedAnswer): Words {
    if ('question' in subject) {
      const { question, answer } = questions[subject.question];
      return { title: question, answer };
    }
    if ('safeguard' in subject) {
      const id = subject.safeguard;
      return { title: upperFirst(SAFEGUARD_NAMES[id]), answer: scenes.purposes[id] };
    }
    if ('bug' in subject)
      return { title: bugs.list[subject.bug].name, answer: bugs.list[subject.bug].text };
    const settings: Record<string, Words> = databases.databases[subject.database].settings;
    const { name, effect } = settings[subject.setting]!;
    return { title: `${DATABASES[subject.database].name} · ${name}`, answer: effect! };
  }

  function modelWordsOf(id: DatabaseModelId, row: string): Words {
    const last = [databases.stories[id], (databases.unlikeModel as Words)[row] ?? []]
      .flat()
      .join(' ');
    const first = 'opens' in DATABASE_MODELS[id] ? scenes.model.race : scenes.model.cut;
    return {
      run1: scenes.model.run({ how: scenes.model.how[id] }),
      ...numbered('step', [first, last]),
    };
  }

  function sceneWordsOf(answer: ScriptedAnswer): Words {
    const id = answer.scene as SceneId;
    const scene = sceneOfAnswer(answer);
    const name = (SAFEGUARD_NAMES as Words)[id];
    const switched = name ? [scenes.with({ name }), scenes.without({ name })] : [scenes.oneRun];
    return {
      ...('picks' in scene && (text.lessons as Record<string, Words>)[scene.deeper]),
      ...numbered('step', (scenes.captions as ByScene)[id]),
      ...numbered('run', scene.names ?? (scenes.runs as ByScene)[id] ?? switched),
    };
  }

  const answers = SCRIPTED_ANSWERS.map((answer) => {
    const { subject, scene } = answer;
    const words =
      'database' in subject
        ? modelWordsOf(scene as DatabaseModelId, `${subject.database}-${subject.setting}`)
        : sceneWordsOf(answer);
    return [lessonIdOfAnswer(answer), { ...words, ...headingOf(answer) }];
  });
  return {
    ...text,
    hasAnswers: true,
    lessons: { ...text.lessons, ...Object.fromEntries(answers) },
  } as LearnMessages;
}
