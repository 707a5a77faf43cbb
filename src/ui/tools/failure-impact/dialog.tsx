import { useEffect, useState } from "react"
import { capabilities, type Findings, type FailureImpact as Surveyed } from "../../../worker/protocol/failure-impact.ts"
import type { Micros } from "../../../core/base/time.ts"
import { focusDiagram } from "../../view-state/diagram-focus.ts"
import { measureFailureImpact } from "../../cluster/engine/connection.ts"
import { useWorld, world } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { clockText } from "../../platform/time.ts"
import { servedAddress } from "../actions/offered-traffic.ts"
import { Window } from "../../widgets/window.tsx"
import { StatusShape } from "../../widgets/shape.tsx"
import { showFailureImpact } from "../../view-state/failure-impact.ts"
import { ImpactTable } from "./impact-table.tsx"
import { statusOfResult } from "./status.ts"
import { Button } from "../../widgets/button.tsx"

interface Measurement {
  readonly at: Micros
  readonly impact: Surveyed | undefined
}

const close = (): void => showFailureImpact(false)

/**
 * The dialog that shows which cluster functions work now and, below that, which work while each component is down. If
 * `component` is given, its results come first.
 */
export function FailureImpactDialog({ component }: { readonly component: string | undefined }) {
  const t = useText()
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  const [tried, setTried] = useState(0)
  const measurement = useNow(tried)
  return (
    <Window
      title={t("surveyed>title")}
      about={t("surveyed>about")}
      className="flex w-[min(760px,calc(100vw-16px))] flex-col compact:p-3"
      testId="survey"
      close={close}
      leave={focusDiagram}
    >
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable */}
      <div tabIndex={0} className="mt-3 min-h-0 flex-1 overflow-y-auto outline-offset-2">
        {component !== undefined && <ImpactTable only={component} />}
        <h3 className="flex items-baseline gap-2 font-medium">
          {t("surveyed>now")}
          <span className="text-small font-normal text-muted tabular-nums">
            {measurement && t("surveyed>at", { clock: clockText(epoch, measurement.at) })}
          </span>
        </h3>
        <div aria-live="polite" aria-busy={!measurement}>
          {measurement?.impact ? <Capabilities findings={measurement.impact.findings} /> : <Trying />}
        </div>
        <ImpactTable />
        <div className="mt-4 flex justify-end gap-2">
          <Button
            disabled={!measurement}
            variant="secondary"
            onClick={() => setTried(tried + 1)}
            data-testid="survey-again"
          >
            {t("surveyed>again")}
          </Button>
          <Button variant="secondary" onClick={close}>
            {t("surveyed>close")}
          </Button>
        </div>
      </div>
    </Window>
  )
}

/** Tests what works in the cluster's current state, and repeats the test whenever the counter `tried` changes. */
function useNow(tried: number): Measurement | undefined {
  const [measurement, setMeasurement] = useState<Measurement & { readonly tried: number }>()
  useEffect(() => {
    let waits = true
    const address = servedAddress(world.getState().resources)
    void measureFailureImpact("now", address === undefined ? {} : { address }).then(
      (response) => waits && response && setMeasurement({ ...response, tried }),
    )
    return () => {
      waits = false
    }
  }, [tried])
  return measurement?.tried === tried ? measurement : undefined
}

function Trying() {
  const t = useText()
  return <p className="py-2 text-muted">{t("surveyed>trying")}</p>
}

function Capabilities({ findings }: { readonly findings: Findings }) {
  const t = useText()
  return (
    <dl className="mt-1.5 grid grid-cols-[auto_1fr] gap-x-4 gap-y-1" data-testid="survey-now">
      {capabilities.map((ability) => (
        <div key={ability} className="col-span-2 grid grid-cols-subgrid border-t border-line py-1.5 first:border-0">
          <dt className="flex items-center gap-2 font-medium">
            <StatusShape status={statusOfResult[findings[ability].works]} />
            {t(`surveyed>name>${ability}`)}
            <span className="sr-only">{t(`surveyed>works>${findings[ability].works}`)}</span>
          </dt>
          <dd className="min-w-0 break-words text-muted">
            {t(`surveyed>found>${findings[ability].say}`, findings[ability].about)}
          </dd>
        </div>
      ))}
    </dl>
  )
}
