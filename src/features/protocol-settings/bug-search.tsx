/** A button that searches for a run in which the injected bug causes a failure. Unmounting stops the search. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { bugSearchOf } from './state/bug-search.ts';
import type { InjectedBugName } from '../../app/run/bugs.ts';
import type { BugMessages } from '../../i18n/bugs/en.ts';
import { evidenceText } from '../../wording/bug-text.ts';
import { useShell } from '../../kit/context.ts';
import { QuietButton } from '../../kit/buttons.tsx';

export function BugSearchControl(props: {
  readonly text: BugMessages;
  readonly bug: InjectedBugName;
}) {
  const { text, bug } = props;
  const { hunt: searchText, promises } = text;
  const { app, words } = useShell();
  const search = bugSearchOf(app);
  const { bug: sought, runCount, isShrinking, failure } = useStore(search.store);
  useEffect(() => search.stop, [search]);
  const propertyText = (property: string): string => promises[property as keyof typeof promises];
  const begin = () => {
    search.begin(bug, {
      beforeViolation: (runNumber, property) =>
        searchText.coming({ runNumber, invariantName: propertyText(property) }),
      atViolation: ({ violatedProperty, violation: { evidence } }) =>
        [
          searchText.now({ invariantName: propertyText(violatedProperty) }),
          evidence && evidenceText(words, text, evidence),
        ]
          .filter(Boolean)
          .join(' '),
    });
  };
  const searching = sought === bug;
  return (
    <div className="mistake-show">
      <QuietButton onClick={searching ? search.stop : begin}>
        {searching ? searchText.stop : searchText.show}
      </QuietButton>
      {searching && !isShrinking && (
        <p className="second">{searchText.tried({ runCount: runCount })}</p>
      )}
      {!searching && failure === null && <p className="second">{searchText.means}</p>}
      {/* Only the result is in the live region, so that screen readers do not announce every attempt. */}
      <output className="second">
        {searching && isShrinking && searchText.broken({ runNumber: runCount })}
        {!searching && failure && searchText.failed[failure]}
      </output>
    </div>
  );
}
