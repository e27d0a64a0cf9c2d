/** The lazy chunk loaded when the user first injects a fault other than a cut. */
export { faultNoticeText } from './intervention-notice.ts';
export { faultMapLayers } from './layers.tsx';
export { faultTextContext } from '../../text/fault-text-context.ts';
