import { Diff, GitBranchPlus, History as HistoryIcon, SkipForward } from "lucide-react"
import { isBeforeOpening, useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { clockText, spanText } from "../../platform/time.ts"
import { continueHere, toPresent } from "../../tools/actions/scrub.ts"
import { offersChanges, showChanges } from "../../tools/actions/show-changes.ts"
import { useScreen } from "../../navigation/navigate.ts"
import { lessonOn } from "../../navigation/screen.ts"
import { useHistory } from "../../tools/actions/use-history.ts"

/** A border around the diagram while it shows the past. */
export function HistoryFrame() {
  return useHistory() ? (
    <div
      aria-hidden="true"
      className="history-frame pointer-events-none absolute inset-0 z-20"
      data-testid="history-frame"
    />
  ) : null
}

/** The banner shown in the past. It offers to return to the present, or to continue from here. */
export function HistoryBanner() {
  const t = useText()
  const clock = useWorld(({ booted, now }) => clockText(booted?.epochMicros ?? 0, now))
  const ago = useWorld(({ now, end }) => (now < end ? spanText(t, end - now) : ""))
  // In a lesson, the learner rewinds in order to try again, so "return to the present" is not styled as the primary
  // button.
  const isInLesson = useScreen(lessonOn) !== undefined
  const isReadOnly = useWorld(isBeforeOpening)
  const hasChanges = useWorld(offersChanges)
  if (!useHistory()) return null
  const quiet = "border border-on-accent hover:bg-on-accent hover:text-accent"
  return (
    <section
      aria-label={t("time>history")}
      className="@container flex shrink-0 items-center justify-center gap-2 bg-accent px-2 py-1 text-on-accent compact:gap-1.5 compact:py-0.5 compact:text-small"
      title={isReadOnly ? undefined : t("time>lookHint")}
      data-testid="history"
    >
      <HistoryIcon size={15} aria-hidden="true" className="shrink-0" />
      <p className="min-w-0 font-medium @max-[560px]:hidden">
        {isInLesson ? t("lesson>rewound", { time: clock }) : t("time>look", { clock, ago })}
      </p>
      <p className="min-w-0 font-medium @min-[560px]:hidden">{t("time>lookShort", { clock, ago })}</p>
      <button
        type="button"
        className={`ml-2 inline-flex shrink-0 items-center gap-1.5 rounded @max-[560px]:ml-auto px-2.5 py-1 font-medium compact:ml-0 compact:px-2 compact:py-0.5 ${isInLesson ? quiet : "bg-on-accent text-accent hover:brightness-95"}`}
        onClick={toPresent}
        data-testid="to-present"
      >
        <SkipForward size={14} aria-hidden="true" className="max-[760px]:hidden" />
        <span className="max-[760px]:hidden">{t("time>backToPresent")}</span>
        <span className="min-[761px]:hidden">{t("time>backShort")}</span>
      </button>
      <button
        type="button"
        hidden={!hasChanges || isInLesson}
        className={`inline-flex shrink-0 items-center gap-1.5 rounded px-2.5 py-[3px] font-medium @max-[760px]:hidden compact:px-2 compact:py-px ${quiet}`}
        onClick={() => showChanges()}
        data-testid="changes-since"
      >
        <Diff size={14} aria-hidden="true" />
        {t("changes>title")}
      </button>
      <button
        type="button"
        hidden={isReadOnly}
        title={t("time>continueHint")}
        className={`inline-flex shrink-0 items-center gap-1.5 rounded px-2.5 py-[3px] font-medium compact:px-2 compact:py-px ${quiet}`}
        onClick={continueHere}
        data-testid="continue-here"
      >
        <GitBranchPlus size={14} aria-hidden="true" className="max-[760px]:hidden" />
        <span className="max-[760px]:hidden">{t("time>continueHere")}</span>
        <span className="min-[761px]:hidden">{t("time>continueShort")}</span>
      </button>
    </section>
  )
}
