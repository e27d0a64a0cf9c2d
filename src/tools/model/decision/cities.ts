import { findCityByName } from '../../../engine/scenario/cities.ts';
import type { DecisionSite } from './decision.ts';

/**
 * A data centre counts as being in India if its name contains one of these words, or the name of a
 * city on the app's map.
 */
const INDIAN_WORDS = new Set(
  `india bharat भारत gurugram gurgaon manesar faridabad ghaziabad thane nashik surat vadodara gandhinagar chandigarh
  mohali bhopal raipur patna ranchi kanpur siliguri goa coimbatore madurai mysuru mysore mangaluru visakhapatnam vizag
  vijayawada thiruvananthapuram trivandrum poona bom blr hyd maa ccu pnq`.split(/\s+/),
);

/**
 * Returns true if a data centre is in India, judging by its name unless `inIndia` is set. It
 * recognises names such as `mumbai-dc2` and cloud zones such as `ap-south-1a`. An unknown name
 * counts as outside India.
 */
export function isInIndia({ id, inIndia }: DecisionSite): boolean {
  const words = id.toLowerCase().split(/[^\p{L}\p{M}]+/u);
  const names = [id, id.replace(/(\d)-?[a-z]\b/i, '$1'), ...words];
  // Accept Delhi's airport code, DEL, only as a prefix, because "del" is also a word in Spanish and
  // Italian place names.
  const isDelhi = /^del(?![ \p{L}])/iu.test(id);
  return (
    inIndia ?? (isDelhi || names.some((name) => INDIAN_WORDS.has(name) || findCityByName(name)))
  );
}
