import { X } from "lucide-react"
import { useEffect, useRef, type ReactNode } from "react"
import { baseName } from "../../../../core/base/base-name.ts"
import {
  arrowId,
  callKinds,
  cardOfStop,
  type CallRate,
  type MapCall,
  type SystemMap,
} from "../../../../worker/protocol/map.ts"
import { useCan } from "../../../cluster/engine/policy.ts"
import { FieldLink } from "../../../tools/why/live-path.tsx"
import { focusCard } from "../../../view-state/diagram-focus.ts"
import { chooseCall } from "../../../view-state/opened-cards.ts"
import { IconButton } from "../../../widgets/icon-button.tsx"
import { useScene } from "../scene.ts"
import { changeCall, variableOf } from "./edit-calls.ts"
import { KindMenu } from "./kind-menu.tsx"
import { calleeName } from "./speech.ts"
import { mapText } from "./text.ts"

function rateText(rate: CallRate | undefined): string {
  if (!rate) return mapText("call>noRate")
  const { perSecond, failingShare: share } = rate
  const amount = mapText("call>rate", { rate: perSecond })
  if (share === undefined) return amount
  const percent = Math.min(90, Math.max(10, Math.round(share * 10) * 10))
  return `${amount}, ${share === 0 ? mapText("call>noErrors") : share === 1 ? mapText("call>allErrors") : mapText("call>someErrors", { percent })}`
}

interface Props {
  readonly call: MapCall
  readonly system: SystemMap
  readonly canEdit: boolean
}

/** The chosen arrow: where its address is written, how its requests fare, and its kind. */
export function ChosenCall({ call, system, canEdit }: Props): ReactNode {
  const { id, from, to = "", kind, source, policies, isDoubtful } = call
  const rate = useScene(({ diagram }) => diagram.callRates?.[arrowId(from, cardOfStop(to, system.backends))])
  const isMeasured = useCan("seeCauses") && kind !== "outside" && kind !== "unused"
  const names = { from: baseName(from), to: calleeName(call, system) }
  const isEditable = canEdit && variableOf(call, system) !== undefined
  const group = useRef<HTMLFieldSetElement>(null)
  // The card's menu, from which a keyboard chooses the call, first gives the focus back to the card.
  useEffect(() => void requestAnimationFrame(() => group.current?.focus()), [id])
  const close = (): void => {
    chooseCall(undefined)
    focusCard(from)
  }
  // Only a call that the manifest has can be unused or outside. One that was added is removed instead.
  const kinds = callKinds.filter((each) => !source?.isAdded || (each !== "unused" && each !== "outside"))
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- Escape closes it from any of its controls
    <fieldset
      ref={group}
      tabIndex={-1}
      aria-label={mapText("call>title", names)}
      className="relative flex min-w-0 flex-wrap items-center justify-center gap-x-3 pr-8 outline-none"
      data-testid="chosen-call"
      // The Escape that closes the menu of kinds is already handled.
      onKeyDown={({ key, defaultPrevented }) => key === "Escape" && !defaultPrevented && close()}
    >
      <span className="font-semibold" translate="no">
        {names.from} → {names.to}
      </span>
      {source && (
        <span className="wrap-anywhere">
          {mapText("call>origin", { ...source })} <FieldLink key={JSON.stringify(source.field)} field={source.field} />
        </span>
      )}
      {isDoubtful && <span className="text-muted">{mapText("call>doubtful")}</span>}
      {policies && <span className="font-medium text-problem">{mapText("call>blockedBy", { policies })}</span>}
      {isMeasured && <span data-testid="call-rate">{rateText(rate)}</span>}
      {isEditable ? (
        <KindMenu kind={kind} kinds={kinds} onChange={(chosen) => void changeCall(call, system, chosen)} />
      ) : (
        <span className="text-muted" title={canEdit ? mapText("call>fixed") : undefined}>
          {mapText(`kind>${kind}`)}
        </span>
      )}
      {isEditable && source?.isAdded && (
        <button
          type="button"
          className="diagram-button"
          onClick={() => void changeCall(call, system, undefined).then(close)}
        >
          {mapText("call>remove")}
        </button>
      )}
      <IconButton icon={X} label={mapText("call>close")} className="absolute right-0" onClick={close} />
    </fieldset>
  )
}
