export const text = {
  // Story: name, tries and endings.

  // Controls: choices, sliders, views and readings.

  // Map: places, people, services, stages and calls.

  // Claims.
};
