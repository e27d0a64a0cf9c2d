export interface City {
  readonly name: string;
  readonly lon: number;
  readonly lat: number;
}

/**
 * The known cities. `others` lists a city's alternative names and the cloud regions that are
 * located in it.
 */
const CITIES: readonly (readonly [name: string, lon: number, lat: number, others?: string])[] = [
  ['Mumbai', 72.8777, 19.076, 'मुंबई,Bombay,ap-south-1,asia-south1,West India,ap-mumbai-1'],
  ['Delhi', 77.209, 28.6139, 'दिल्ली,New Delhi,Delhi NCR,asia-south2'],
  ['Bengaluru', 77.5946, 12.9716, 'बेंगलुरु,Bangalore,BLR1'],
  ['Hyderabad', 78.4867, 17.385, 'हैदराबाद,ap-south-2,ap-hyderabad-1'],
  ['Chennai', 80.2707, 13.0827, 'चेन्नई,Madras,South India'],
  ['Pune', 73.8567, 18.5204, 'पुणे,Central India'],
  ['Kolkata', 88.3639, 22.5726, 'कोलकाता,Calcutta'],
  ['Ahmedabad', 72.5714, 23.0225, 'अहमदाबाद'],
  ['Noida', 77.391, 28.5355, 'नोएडा'],
  ['Jaipur', 75.7873, 26.9124, 'जयपुर'],
  ['Lucknow', 80.9462, 26.8467, 'लखनऊ'],
  ['Indore', 75.8577, 22.7196, 'इंदौर'],
  ['Nagpur', 79.0882, 21.1458, 'नागपुर,Jio India Central'],
  ['Jamnagar', 70.0577, 22.4707, 'जामनगर,Jio India West'],
  ['Kochi', 76.2673, 9.9312, 'कोच्चि,Cochin'],
  ['Bhubaneswar', 85.8245, 20.2961, 'भुवनेश्वर'],
  ['Goa', 73.8278, 15.4909, 'गोवा'],
  ['Guwahati', 91.7362, 26.1445, 'गुवाहाटी'],
];

export const CITY_NAMES: readonly string[] = CITIES.map(([name]) => name);

/**
 * Lowercases a name and removes its spaces, underscores and dashes, so that different spellings
 * compare equal.
 */
export const normalizeName = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s_\u200b\u2010-\u2015-]/g, '');

/** Looks up a city by name or cloud region, such as `Mumbai`, `ap-south-1` or `Asia Pacific (Mumbai)`. */
export function findCityByName(name: string): City | undefined {
  const parts = [...name.split(/[(),/]/), ...name.split(/[(),/\s]/)].map(normalizeName);
  const found = CITIES.find(([own, , , others = '']) =>
    [own, ...others.split(',')].some(
      (alias) => alias !== '' && parts.includes(normalizeName(alias)),
    ),
  );
  return found && { name: found[0], lon: found[1], lat: found[2] };
}
