import type { ComponentProps } from 'react';

/** A button with the classes `style`, to which `className` adds. It does not submit an enclosing form. */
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
export const ToolButton = styledButton('tool');
/** A figure, or words about it, that opens what is behind it. */
export const NumberButton = styledButton('number');
export const RowButton = styledButton('panel-row');
