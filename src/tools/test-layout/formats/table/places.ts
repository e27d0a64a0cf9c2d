/**
 * Recognises that different names refer to the same place, such as a city's former name, its
 * airport code or its cloud region.
 */
import { findCityByName, normalizeName } from '../../../../engine/internal.ts';

/**
 * Each place's names, and its regions at AWS, Google Cloud and Azure. India's regions are not
 * listed, because `findCityByName` already resolves them.
 */
const PLACES: readonly (readonly [names: string, regions?: string])[] = [
  ['Mumbai,BOM'],
  ['Delhi,DEL'],
  ['Bengaluru,BLR'],
  ['Hyderabad,HYD'],
  ['Chennai,MAA'],
  ['Kolkata,CCU'],
  ['Pune,Poona,PNQ'],
  ['Gurugram,Gurgaon'],
  ['Singapore,सिंगापुर,SIN', 'ap-southeast-1,asia-southeast1,Southeast Asia'],
  ['Jakarta', 'ap-southeast-3,asia-southeast2'],
  ['Hong Kong,HKG', 'ap-east-1,asia-east2,East Asia'],
  ['Tokyo,NRT', 'ap-northeast-1,asia-northeast1,Japan East'],
  ['Osaka', 'ap-northeast-3,asia-northeast2,Japan West'],
  ['Seoul', 'ap-northeast-2,asia-northeast3,Korea Central'],
  ['Sydney,SYD', 'ap-southeast-2,australia-southeast1,Australia East'],
  ['Melbourne', 'ap-southeast-4,australia-southeast2,Australia Southeast'],
  ['Bahrain', 'me-south-1'],
  ['UAE,Dubai,DXB', 'me-central-1,UAE North'],
  ['Doha', 'me-central1,Qatar Central'],
  ['Tel Aviv', 'il-central-1,me-west1'],
  ['Cape Town', 'af-south-1,South Africa West'],
  ['Johannesburg', 'africa-south1,South Africa North'],
  ['Frankfurt,FRA', 'eu-central-1,europe-west3,Germany West Central'],
  ['Zurich,Zürich', 'eu-central-2,europe-west6,Switzerland North'],
  ['Ireland,Dublin,DUB', 'eu-west-1,North Europe'],
  ['London,LHR', 'eu-west-2,europe-west2,UK South'],
  ['Paris,CDG', 'eu-west-3,europe-west9,France Central'],
  ['Netherlands,Amsterdam,AMS', 'europe-west4,West Europe'],
  ['Belgium', 'europe-west1'],
  ['Stockholm', 'eu-north-1'],
  ['Milan', 'eu-south-1,europe-west8,Italy North'],
  [
    'Virginia,N. Virginia,N Virginia,North Virginia,Northern Virginia,Ashburn,IAD',
    'us-east-1,us-east4,East US,East US 2',
  ],
  ['South Carolina', 'us-east1'],
  ['Ohio', 'us-east-2,us-east5'],
  ['Iowa', 'us-central1,Central US'],
  ['California,N. California,Northern California', 'us-west-1,West US'],
  ['Los Angeles', 'us-west2'],
  ['Oregon', 'us-west-2,us-west1'],
  ['Montreal,Montréal', 'ca-central-1,northamerica-northeast1'],
  ['São Paulo,Sao Paulo,GRU', 'sa-east-1,southamerica-east1,Brazil South'],
];

/**
 * Normalises a region's name, but preserves whether there is a hyphen before its number. AWS's
 * us-east-1 and Google's us-east1 are different places.
 */
const regionKey = (name: string): string => normalizeName(name.replace(/(?<!us)[-_ ](?=\d)/i, '#'));

const BY_NAME = new Map<string, string>();
const BY_REGION = new Map<string, string>();
for (const [names, regions] of PLACES) {
  const all = names.split(',').map(normalizeName);
  for (const name of all) BY_NAME.set(name, all[0]!);
  for (const region of regions?.split(',') ?? []) BY_REGION.set(regionKey(region), all[0]!);
}

const REGION_CODE = /\b([a-z]{2,12}(?:-[a-z]{3,12}){1,2}-?\d{1,2}(?:-?[a-z])?)\b/i;
const PROVIDER = /\b(aws|gcp|azure|oci)\b/i;
/** Matches the area that cloud providers put before a city, as in `Asia Pacific (Mumbai)`. */
const AREA = /^(?:asiapacific|eu|europe|us(?:east|west)|middleeast|africa|southamerica|india)$/;

export const isRegionCode = (text: string): boolean => REGION_CODE.exec(text)?.[0] === text;

const placeOf = (part: string): string | undefined =>
  BY_REGION.get(regionKey(part)) ??
  BY_NAME.get(normalizeName(part)) ??
  findCityByName(normalizeName(part))?.name.toLowerCase();

/**
 * A site's name, split into normalised parts called tags. Two names can refer to the same site if
 * all tags of one name are among the tags of the other.
 */
export interface PlaceTags {
  /** All tags: the recognised places and regions, and any other parts of the name. */
  readonly all: readonly string[];
  /**
   * True if every part of the name is a recognised place or region. It is false for `Mumbai (DR)`,
   * because of the `DR`.
   */
  readonly hasOnlyKnownParts: boolean;
}

/**
 * Splits a site's name into normalised parts (tags), by which it can be compared with other names.
 */
export function parsePlaceTags(name: string): PlaceTags {
  const parts = name
    .slice(0, 200)
    .split(/[()[\],/:|·]| [-–—] /)
    .flatMap((part) => part.split(PROVIDER))
    .flatMap((part) => part.split(REGION_CODE))
    .filter((part) => normalizeName(part) !== '');
  const specific = parts.filter((part) => !AREA.test(normalizeName(part)));
  const used = specific.some(placeOf) ? specific : parts;
  const all = used.flatMap((part) => {
    const place = placeOf(part);
    const isRegion = BY_REGION.has(regionKey(part)) || /\d|india/i.test(part);
    return place === undefined
      ? [normalizeName(part)]
      : isRegion
        ? [place, regionKey(part)]
        : [place];
  });
  return { all, hasOnlyKnownParts: used.length > 0 && used.every(placeOf) };
}

export const isTagSubset = (a: PlaceTags, b: PlaceTags): boolean =>
  a.all.length > 0 && a.all.every((tag) => b.all.includes(tag));

/** Returns true if the two names can refer to the same site. */
export const areTagsCompatible = (a: PlaceTags, b: PlaceTags): boolean =>
  isTagSubset(a, b) || isTagSubset(b, a);
