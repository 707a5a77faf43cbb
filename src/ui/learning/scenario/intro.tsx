import { FastForward, PenLine, Play } from "lucide-react"
import { useState } from "react"
import { parseDuration } from "../../../core/base/duration.ts"
import { goalTitle } from "../../../core/base/goal-title.ts"
import { extendedLimit } from "../../../core/base/time-limit.ts"
import { spanText } from "../../platform/time.ts"
import { useText } from "../../widgets/text.ts"
import { useExtraTime } from "../course/extra-time.ts"
import { isGraded } from "./assigned-drill.ts"
import { descriptionIn, useScenarioStore, setHidesFaults } from "./scenario-store.ts"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import type { ScenarioSource } from "../../navigation/destination.ts"
import { edit, newSeed, runScenario } from "./runner/actions.ts"
import { fastForwardSpeed } from "../../view-state/speed.ts"

/** A scenario's introduction, with its run options. */
export function ScenarioIntro({ written: { scenario, text } }: { readonly written: ScenarioSource }) {
  const t = useText()
  const [seed, setSeed] = useState(scenario.seed)
  const isAssigned = isGraded(scenario.name)
  const factor = useExtraTime()
  const goals = (scenario.script.goals ?? []).map(({ name, title, mode = "Eventually", within = "" }) => ({
    title: goalTitle(name, title),
    deadline: mode === "Eventually" ? parseDuration(within) : undefined,
  }))
  return (
    <form
      className="grid gap-3"
      data-testid="front"
      onSubmit={(event) => {
        event.preventDefault()
        runScenario(scenario, seed)
      }}
    >
      {scenario.minutes !== undefined && (
        <p className="text-small text-muted">{t("lesson>minutes", { minutes: scenario.minutes })}</p>
      )}
      <p className="whitespace-pre-line">
        <TextWithCode text={descriptionIn(scenario)} />
      </p>
      {goals.length > 0 && (
        <div className="text-small text-muted">
          <h3 className="font-medium">{t("scenario>goals>title")}</h3>
          <ul className="list-disc pl-4.5">
            {goals.map(({ title, deadline }, i) => (
              <li key={i}>
                <bdi>{title}</bdi>
                {deadline !== undefined &&
                  ` · ${t("scenario>goals>limit", { time: spanText(t, extendedLimit(deadline, factor)) })}`}
              </li>
            ))}
          </ul>
        </div>
      )}
      <p className="text-small text-muted">{t("scenario>notStarted")}</p>
      {!isAssigned && <RunOptions seed={seed} onSeed={setSeed} />}
      <ButtonRow>
        <Button icon={Play} variant="primary" type="submit" data-testid="play-scenario">
          {t("scenario>play")}
        </Button>
        {!isAssigned && (
          <Button
            icon={FastForward}
            title={t("scenario>rehearseHint", { speed: fastForwardSpeed })}
            onClick={() => runScenario(scenario, seed, fastForwardSpeed)}
            data-testid="rehearse"
          >
            {t("scenario>rehearse", { speed: fastForwardSpeed })}
          </Button>
        )}
        {!isAssigned && (
          <Button icon={PenLine} onClick={() => void edit(text)} data-testid="edit-scenario">
            {t("scenario>edit")}
          </Button>
        )}
      </ButtonRow>
    </form>
  )
}

const seedMax = 2 ** 31 - 1

/** The run options: the seed, and whether to hide the faults and commands that the scenario performs. */
export function RunOptions({ seed, onSeed }: { readonly seed: number; readonly onSeed: (seed: number) => void }) {
  const t = useText()
  const hides = useScenarioStore((state) => state.hides)
  return (
    <div className="grid gap-2 text-small">
      <ButtonRow>
        <label className="flex items-center gap-2" title={t("scenario>seedHint")}>
          {t("scenario>seed")}
          <input
            type="number"
            min={0}
            max={seedMax}
            required
            value={seed}
            onChange={({ currentTarget }) => onSeed(currentTarget.valueAsNumber)}
            className="w-28 rounded-card border border-line-strong bg-canvas px-2 py-1 text-right tabular-nums"
            data-testid="scenario-seed"
          />
        </label>
        <Button onClick={() => onSeed(newSeed())} data-testid="new-seed">
          {t("course>newSeed")}
        </Button>
      </ButtonRow>
      <label className="flex items-center gap-2">
        <input
          type="checkbox"
          checked={hides}
          onChange={({ currentTarget }) => setHidesFaults(currentTarget.checked)}
          className="size-3.5 shrink-0 accent-accent"
          data-testid="hide-causes"
        />
        {t("scenario>hides")}
      </label>
    </div>
  )
}
