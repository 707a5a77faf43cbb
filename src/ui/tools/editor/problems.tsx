import { Check } from "lucide-react"
import { use, useRef, type ReactNode } from "react"
import { gapWords, topicOfField } from "../../../core/base/manual-topics.ts"
import { ManualLink } from "../../widgets/manual-link.tsx"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { useSettings } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { DraftContext, useDraft } from "./draft.ts"
import { isManifest } from "./draft-kind.ts"
import { SeverityIcon } from "./code-field.tsx"
import { reveal } from "./reveal.ts"
import { withShortValue } from "./shorten-value.ts"
import { problemCount, summaryOf } from "./summary.ts"
import { groupMarks, type MarkGroup } from "./group-marks.ts"
import { QuickFixButton } from "./quick-fix.tsx"
import { leadingError } from "./marks.ts"

/** The most problems listed. */
const shownMax = 50

interface Props {
  readonly id: string
  readonly hasSummary?: boolean
  /** False if the task's message reports errors. Warnings and notes are then listed once there are none. */
  readonly hasErrors?: boolean
}

/** The list of problems in the text. Each links to its line. */
export function Problems({ id, hasSummary = true, hasErrors = true }: Props): ReactNode {
  const all = useDraft((state) => state.marks)
  const marks = !hasErrors && leadingError(all) ? [] : all
  const isValidated = useDraft(isManifest) && hasSummary
  if (!isValidated && marks.length === 0) return null
  return (
    <div
      id={id}
      aria-live="polite"
      className="flex min-h-7 flex-col border-t border-line bg-surface text-small"
      data-testid="problems"
    >
      {isValidated && <Summary />}
      {marks.length > 0 && (
        <ul className={`overflow-y-auto ${isValidated ? "pb-1" : "py-1"} max-h-[16vh] compact:max-h-16`}>
          {groupMarks(marks)
            .slice(0, shownMax)
            .map((group) => (
              <Problem key={`${group[0].line} ${group[0].message}`} group={group} />
            ))}
        </ul>
      )}
    </div>
  )
}

/**
 * One row of the list: a problem, or a note that applies to several places. Each click moves the cursor to the next of
 * those places.
 */
function Problem({ group }: { readonly group: MarkGroup }) {
  const t = useText()
  const hasCoach = useSettings(({ coach }) => coach)
  const store = use(DraftContext)
  const clicks = useRef(0)
  const [first] = group
  const message = group.length > 1 ? first.note : first.message
  const hint = hasCoach && first.hint
  const revealNext = (): void => {
    const { line, column } = group[clicks.current++ % group.length] ?? first
    reveal(line, column, store)
  }
  return (
    <li className="flex flex-wrap items-start">
      <button
        type="button"
        className="relative flex min-w-0 flex-1 gap-2 px-3 py-0.5 text-left hover:bg-hover"
        onClick={revealNext}
        data-severity={first.severity}
      >
        <span className="mt-0.5">
          <SeverityIcon severity={first.severity} />
        </span>
        <span className="sr-only">{t(`editor>severity>${first.severity}`)}:</span>
        <span className="min-w-0 flex-1 break-words">
          {hint && (
            <span className="block" data-testid="problem-hint">
              <TextWithCode text={hint} />
            </span>
          )}
          <span className={hint ? "line-clamp-1 text-muted in-focus:line-clamp-none" : "line-clamp-3"} title={message}>
            {message && withShortValue(message)}
          </span>
        </span>
        <span className="shrink-0 font-mono text-tiny leading-4 text-muted">
          {group.length > 1 ? t("editor>places", { count: group.length }) : t("editor>line", { line: first.line })}
        </span>
      </button>
      {hasCoach && first.fix && (
        <div className="w-full pb-1 pl-8">
          <QuickFixButton fix={first.fix} store={store} />
        </div>
      )}
      {gapWords.test(first.message) && (
        <ManualLink topic={topicOfField(first.message)} className="shrink-0 py-0.5 pr-3">
          {t("help>manual")}
        </ManualLink>
      )}
    </li>
  )
}

function Summary() {
  const t = useText()
  const summary = useDraft(summaryOf)
  const problems = useDraft(problemCount)
  const objects = useDraft(({ checked }) => checked?.documents.length ?? 0)
  return (
    <p className="flex items-center gap-1.5 px-3 py-1.5 text-muted" data-testid="judgement">
      {(summary === "fine" || summary === "playable") && <Check size={13} aria-hidden="true" className="text-ready" />}
      {t(`editor>${summary}`, { count: summary === "problems" ? problems : objects })}
    </p>
  )
}
