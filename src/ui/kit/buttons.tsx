import type { ComponentProps } from 'react';

function styledButton(style: string) {
  return function StyledButton({ className, ...props }: ComponentProps<'button'>) {
    const classes = className ? `${style} ${className}` : style;
    return <button type="button" className={classes} {...props} />;
  };
}

export const Button = styledButton('button');
export const QuietButton = styledButton('button quiet');
export const LinkButton = styledButton('link');
export const ToggleButton = styledButton('toggle');
/** A toolbar button, which lays out an icon and a label side by side. */
export const ToolButton = styledButton('tool');
/** A number or phrase that can be clicked to open its details. */
export const NumberButton = styledButton('number');
/** A button that is drawn as a full-width row of a panel. */
export const RowButton = styledButton('panel-row');
