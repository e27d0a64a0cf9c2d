import { Component } from 'react';
import type { ReactNode } from 'react';
import { createStore } from 'zustand/vanilla';

interface Failure {
  readonly retry: () => void;
  /**
   * True if the component that threw has left a gap in the page. False if the app navigated away
   * from the component, for example by closing its panel.
   */
  readonly isMissing: boolean;
}

/** A store of the parts of the page that threw an error while rendering. */
export const renderFailureStore = createStore<{ readonly failures: readonly Failure[] }>(() => ({
  failures: [],
}));

interface GuardProps {
  readonly children: ReactNode;
  readonly fallback?: ReactNode;
  /**
   * Identifies the content being shown. When this value changes, the error is cleared and the
   * children are rendered again.
   */
  readonly shows?: unknown;
  /**
   * Navigates away from the failed part, for example by closing its panel. Returns a function that
   * opens the part again.
   */
  readonly leave?: () => () => void;
}

/**
 * A React error boundary. Without an error boundary, React unmounts the whole page when any
 * component throws.
 */
export class ErrorBoundary extends Component<GuardProps, { readonly hasFailed: boolean }> {
  override state = { hasFailed: false };

  static getDerivedStateFromError() {
    return { hasFailed: true };
  }

  private readonly reset = (): void => this.setState({ hasFailed: false });

  private forget(): void {
    const { failures } = renderFailureStore.getState();
    const others = failures.filter(({ retry }) => retry !== this.reset);
    if (others.length < failures.length) renderFailureStore.setState({ failures: others });
  }

  override componentDidCatch(): void {
    const { leave } = this.props;
    const failure = { retry: leave?.() ?? this.reset, isMissing: !leave };
    renderFailureStore.setState(({ failures }) => ({ failures: [...failures, failure] }));
  }

  override componentDidUpdate({ shows }: GuardProps, before: { hasFailed: boolean }): void {
    if (!before.hasFailed || shows === this.props.shows) return;
    this.forget();
    this.reset();
  }

  override componentWillUnmount(): void {
    this.forget();
  }

  override render(): ReactNode {
    return this.state.hasFailed ? this.props.fallback : this.props.children;
  }
}
