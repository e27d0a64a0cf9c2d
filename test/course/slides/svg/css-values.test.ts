import { expect, it } from 'vitest';
import {
  cssFunctionArguments,
  parsePaint,
  toPixels,
} from '../../../../src/course/slides/svg/css-values.ts';
import { svgTag } from '../../../../src/course/slides/svg/markup.ts';
import { scaledPath } from '../../../../src/course/slides/svg/svg-snapshot.ts';

it('converts CSS colours to a hex colour and a separate opacity', () => {
  expect(parsePaint('rgb(21, 32, 42)')).toEqual({ colour: '#15202a', opacity: 1 });
  expect(parsePaint('rgba(21, 32, 42, 0.5)')).toEqual({ colour: '#15202a', opacity: 0.5 });
  expect(parsePaint('color(srgb 1 0.5 0 / 0.25)')).toEqual({ colour: '#ff8000', opacity: 0.25 });
  expect(parsePaint('rgba(0, 0, 0, 0)').colour).toBe('none');
  expect(parsePaint('none').colour).toBe('none');
  expect(parsePaint('url("http://here/#stripes")')).toEqual({
    colour: 'url(#stripes)',
    opacity: 1,
  });
});

it('resolves lengths, percentages and their sums', () => {
  const lengths = ['-2.5px', '25%', 'calc(100% - 6px)', '1e+03px', 'normal'];
  expect(lengths.map((length) => toPixels(length, 40))).toEqual([-2.5, 10, 34, 1000, 0]);
});

it('does not split arguments inside a colour', () => {
  expect(cssFunctionArguments('linear-gradient(90deg, rgb(1, 2, 3) 4px)')).toEqual([
    '90deg',
    'rgb(1, 2, 3) 4px',
  ]);
});

it('stretches each coordinate of a path along its own axis', () => {
  expect(scaledPath('M1,2H3v-4L.5,6Z', 10, 100)).toBe('M 10, 200H 30v -400L 5, 600Z');
});

it('escapes attributes, and leaves out those that are false', () => {
  expect(svgTag('g', { id: '"<', x: 0, y: false })).toBe('<g id="&#34;&#60;" x="0"></g>');
});
