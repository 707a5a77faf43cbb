import type { ReactNode } from "react"
import { useStore } from "zustand"
import { useWorld } from "../cluster/engine/world.ts"
import { useScreen } from "../navigation/navigate.ts"
import { useText } from "../widgets/text.ts"
import { scenarioFailure } from "./scenario-failure.ts"

/** The errors of the embed's scenario, unless the scenario's pane is visible and lists them. */
export function ScenarioFailureBanner({ hasPane = false }: { readonly hasPane?: boolean }): ReactNode {
  const t = useText()
  const openingError = useStore(scenarioFailure)
  const runError = useWorld(({ scenarioRun: run }) => (run?.status === "broken" ? run.why : undefined))
  const screen = useScreen(({ type }) => type)
  const errors = screen === "scenario" || screen === "exam" ? runError : openingError
  if (!errors || (hasPane && screen !== "sandbox")) return null
  return (
    <div
      role="alert"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
      tabIndex={0}
      className="max-h-40 shrink-0 overflow-y-auto border-b border-failed bg-surface px-3 py-2"
      data-testid="scenario-failure"
    >
      <strong className="font-semibold">{t("embedded>cannotRun")}</strong>
      <pre translate="no" className="text-small wrap-anywhere whitespace-pre-wrap">
        {errors}
      </pre>
    </div>
  )
}
