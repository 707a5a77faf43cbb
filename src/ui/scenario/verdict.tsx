import { CircleCheck, CircleX, Flag, RotateCcw } from "lucide-react"
import { useState } from "react"
import type { PlayView } from "../../protocol/scenario.ts"
import { inHistory, useWorld } from "../engine/world.ts"
import { Act, Acts } from "../lesson/card.tsx"
import { useText } from "../text.ts"
import { spanText } from "../time.ts"
import { scrubTo } from "../timeline/scrub.ts"
import { Choices, titleOf } from "./front.tsx"
import { newSeed, playAgain } from "./stage-manager.ts"

/** A run's outcome, and the options for running it again. */
export function Verdict({
  play: { status, why, goals, points, pointsMax, startedAt, endedAt },
}: {
  readonly play: PlayView
}) {
  const t = useText()
  const isPast = useWorld(inHistory)
  const [seed, setSeed] = useState(1)
  const failed = goals.find(({ name }) => name === why)
  // A scenario without goals just ends; it is not passed.
  const how =
    status === "setting" || status === "playing" || (goals.length === 0 && status === "passed") ? "ended" : status
  const Sign = how === "passed" ? CircleCheck : how === "ended" ? Flag : CircleX
  return (
    <div
      className={`appear grid gap-2.5 rounded-lg border bg-canvas p-3 ${how === "passed" ? "border-ready" : "border-line-strong"}`}
      data-testid="verdict"
      data-verdict={how}
    >
      <h3 className="flex items-center gap-2 text-[15px] font-semibold">
        <Sign
          size={18}
          aria-hidden="true"
          className={how === "passed" ? "text-ready" : how === "ended" ? "text-muted" : "text-failed"}
        />
        <output>{t(`scenario>verdict>${how}`)}</output>
      </h3>
      <p className="text-small text-muted tabular-nums">
        {[
          ...(pointsMax > 0 ? [t("scenario>points", { points, of: pointsMax })] : []),
          ...(startedAt !== undefined && endedAt !== undefined ? [spanText(t, endedAt - startedAt)] : []),
        ].join(" · ")}
      </p>
      {how === "failed" && (
        <p>{failed ? t("scenario>verdict>why", { goal: titleOf(failed.name) }) : t("scenario>verdict>late")}</p>
      )}
      {how === "broken" && <p className="wrap-anywhere">{why}</p>}
      {isPast && <p className="text-small text-muted">{t("scenario>verdict>history")}</p>}
      {startedAt !== undefined && (
        <Acts>
          <Act primary onClick={() => scrubTo(startedAt)} data-testid="to-beginning">
            <RotateCcw size={13} aria-hidden="true" />
            {t("scenario>start")}
          </Act>
          <Act onClick={() => void playAgain()} data-testid="again">
            {t("scenario>again")}
          </Act>
          <Act onClick={() => void playAgain(newSeed())} data-testid="again-new-seed">
            {t("course>runNewSeed")}
          </Act>
        </Acts>
      )}
      <details className="text-small">
        <summary className="cursor-pointer text-muted hover:text-text">{t("scenario>other")}</summary>
        <div className="mt-2 grid gap-2">
          <Choices seed={seed} onSeed={setSeed} />
          <Acts>
            <Act className="-ml-2" onClick={() => void playAgain(seed)} data-testid="anew">
              {t("scenario>anew", { seed })}
            </Act>
          </Acts>
        </div>
      </details>
    </div>
  )
}
