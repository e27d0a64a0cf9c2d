export const text = {
  // Story: name, tries and endings.
  name: 'Monsoon in Mumbai',
  about: 'Two cables fail in Mumbai, and an operator changes the mode twice.',

  // Claims.
  'claim.detour': 'One cable cut: requests refused or timed out after the first second',
  'claim.before-ap': 'Before the switch to AP: violations on orders',
  'claim.story-andheri': 'AP from 05:00 to 10:00: availability of orders in Andheri',
  'claim.story-elsewhere':
    'AP from 05:00 to 10:00: the lowest availability of orders in any other place',
  'claim.story-violations': 'AP from 05:00 to 10:00: violations on orders',
  'claim.story-lost': 'AP from 05:00 to 10:00: acknowledged writes lost',
  'claim.story-converged':
    'AP from 05:00 to 10:00: replicas fail to converge after the last repair',
  'claim.story-pay-andheri':
    'AP from 05:00 to 10:00: availability of payments (always CP) in Andheri',
  'claim.story-pay-violations': 'AP from 05:00 to 10:00: violations on payments (always CP)',
  'claim.hands-off-andheri': 'CP throughout: availability of orders in Andheri',
  'claim.hands-off-elsewhere':
    'CP throughout: the lowest availability of orders in any other place',
  'claim.hands-off-violations': 'CP throughout: violations on orders',
  'claim.hands-off-lost': 'CP throughout: acknowledged writes lost',
  'claim.hands-off-converged': 'CP throughout: replicas fail to converge after the last repair',
  'claim.hands-off-pay-andheri': 'CP throughout: availability of payments (always CP) in Andheri',
  'claim.hands-off-pay-violations': 'CP throughout: violations on payments (always CP)',
  'claim.stay-andheri': 'AP from 05:00 to 15:00: availability of orders in Andheri',
  'claim.stay-elsewhere':
    'AP from 05:00 to 15:00: the lowest availability of orders in any other place',
  'claim.stay-violations': 'AP from 05:00 to 15:00: violations on orders',
  'claim.stay-lost': 'AP from 05:00 to 15:00: acknowledged writes lost',
  'claim.stay-converged': 'AP from 05:00 to 15:00: replicas fail to converge after the last repair',
  'claim.stay-pay-andheri':
    'AP from 05:00 to 15:00: availability of payments (always CP) in Andheri',
  'claim.stay-pay-violations': 'AP from 05:00 to 15:00: violations on payments (always CP)',
  'claim.forward-andheri':
    'AP throughout, orders only move forward: availability of orders in Andheri',
  'claim.forward-elsewhere':
    'AP throughout, orders only move forward: the lowest availability of orders in any other place',
  'claim.forward-lost': 'AP throughout, orders only move forward: acknowledged writes lost',
  'claim.forward-converged':
    'AP throughout, orders only move forward: replicas fail to converge after the last repair',
  'claim.forward-pay-andheri':
    'AP throughout, orders only move forward: availability of payments (always CP) in Andheri',
  'claim.forward-pay-violations':
    'AP throughout, orders only move forward: violations on payments (always CP)',
  'claim.forward-regressions':
    'AP throughout, orders only move forward: reads in which an order went back',
};
