import * as v from 'valibot';
import { LIMITS } from './limits.ts';
import { TIME_TEXT_PATTERN, parseMicros } from './time-text.ts';

export const numberInRange = (min: number, max: number) =>
  v.pipe(v.number(), v.minValue(min), v.maxValue(max));
export const integerInRange = (min: number, max: number) =>
  v.pipe(v.number(), v.integer('whole'), v.minValue(min), v.maxValue(max));

const timeText = v.pipe(v.string(), v.regex(TIME_TEXT_PATTERN), v.transform(parseMicros));
/**
 * Creates the schema of a time, which is given in whole microseconds or as a string with a unit
 * ("15 ms"). A string is converted to microseconds.
 */
export const microsInRange = (min: number, max: number) => {
  const whole = v.pipe(
    v.number(),
    v.integer('µs'),
    v.minValue(min, `>=${min} µs`),
    v.maxValue(max, `<=${max} µs`),
  );
  return v.union([whole, v.pipe(timeText, whole)], 'time');
};
/** The schema of a timer interval. */
export const timerSchema = microsInRange(LIMITS.timerMin, LIMITS.timer);
/** The schema of a timer interval, where 0 disables the timer. */
export const timerOrOffSchema = v.pipe(
  microsInRange(0, LIMITS.timer),
  v.check((x) => x === 0 || x >= LIMITS.timerMin, `>=${LIMITS.timerMin} µs`),
);

/** The schema of the value of a `set` intervention, which is a loss probability or a delay. */
export const probabilityOrTimeSchema = v.union(
  [v.pipe(v.number(), v.finite('number')), v.pipe(timeText, v.number())],
  'time',
);

/** A scenario's title: any single line of up to 60 characters. */
// oxlint-disable-next-line no-control-regex
const TITLE = /^(?!\s)(?!.*\s$)[^\u0000-\u001f\u007f-\u009f\u2028\u2029]{1,60}$/;
export const titleSchema = v.pipe(v.string(), v.regex(TITLE, 'title'));
/**
 * The schema of an ASCII identifier, which names services, strategies and things that data types
 * define.
 */
export const identifierSchema = v.pipe(
  v.string(),
  v.regex(/^[A-Za-z0-9][A-Za-z0-9_-]{0,39}$/, 'word'),
);
/**
 * A name in any alphabet, without the separators `.` and `+`. Letters are given as code point ranges because JSON
 * Schema has no Unicode letter classes. Hindi needs U+200C and U+200D.
 */
const NAME = /^(?![ _-])(?!.* (?: |$))[\w \u00c0-\u1fff\u200c-\u200d\u3040-\ud7ff-]{1,40}$/;
export const idSchema = v.pipe(v.string(), v.regex(NAME, 'id'));
export const keySchema = v.pipe(v.string(), v.regex(/^[A-Za-z0-9][A-Za-z0-9_:-]{0,63}$/, 'key'));
export const shortTextSchema = v.pipe(v.string(), v.maxLength(200));
export const listSchema = <T extends v.GenericSchema<unknown, unknown>>(
  item: T,
  max: number,
  min = 0,
) => v.pipe(v.array(item), v.minLength(min, 'some'), v.maxLength(max));

/** Builds an object schema with exactly the fields of `T`. A missing or extra field is a compile error. */
export const strictObjectOf = <T>(entries: SchemaEntries<T>) =>
  v.strictObject(entries as v.ObjectEntries) as v.GenericSchema as v.GenericSchema<unknown, T>;
export type SchemaEntries<T> = {
  readonly [Field in keyof T]-?: v.GenericSchema<unknown, T[Field]>;
};

export const levelNameSchema = v.picklist([
  'ONE',
  'TWO',
  'THREE',
  'QUORUM',
  'ALL',
  'LOCAL_ONE',
  'LOCAL_QUORUM',
  'EACH_QUORUM',
  'SERIAL',
  'LOCAL_SERIAL',
]);
/** The schema of a consistency level, given by name or as a number of replicas. */
export const levelOrCountSchema = v.union(
  [levelNameSchema, integerInRange(1, LIMITS.hosts)],
  'level',
);
