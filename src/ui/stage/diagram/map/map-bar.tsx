import { Plus, X } from "lucide-react"
import { useRef, useState, type ReactNode } from "react"
import { baseName } from "../../../../core/base/base-name.ts"
import { cardOfStop, type CardFault } from "../../../../worker/protocol/map.ts"
import { useCan } from "../../../cluster/engine/policy.ts"
import { askObject } from "../../../tools/actions/ask-why.ts"
import { showRequestPath, useCanShowPaths } from "../../../tools/actions/request-path.ts"
import { FieldLink } from "../../../tools/why/live-path.tsx"
import { chooseCall } from "../../../view-state/opened-cards.ts"
import { IconButton } from "../../../widgets/icon-button.tsx"
import { AddCall } from "./add-call.tsx"
import { ChosenCall } from "./chosen-call.tsx"
import { withoutPrefix, type MapModel } from "./model.ts"
import { mapText } from "./text.ts"
import { faultSentence, otherFaultsText } from "./fault-text.ts"

interface Props {
  readonly model: MapModel
  /** Undefined where calls cannot be edited. */
  readonly onAdd: ((from: string, to: string) => void) | undefined
  /** Why the last call could not be added. */
  readonly refusal: string | undefined
  readonly onDismiss: () => void
}

const linkStyle = "rounded text-accent underline"

/** One sentence below the map. Its height is fixed, so that a longer text covers the map instead of moving it. */
export function MapBar({ model, onAdd, refusal, onDismiss }: Props): ReactNode {
  const { system, chosenCall } = model.facts
  const [isAdding, setIsAdding] = useState(false)
  const addButton = useRef<HTMLButtonElement>(null)
  const close = (): void => {
    setIsAdding(false)
    requestAnimationFrame(() => addButton.current?.focus())
  }
  const dismiss = (): void => {
    onDismiss()
    close()
  }
  const chosen = system.calls.find(({ id }) => id === chosenCall)
  const content = (): ReactNode => {
    if (isAdding && onAdd) return <AddCall model={model} onAdd={onAdd} onClose={close} />
    if (refusal)
      return (
        <>
          <p role="alert">{refusal}</p>
          <IconButton icon={X} label={mapText("call>close")} onClick={dismiss} />
        </>
      )
    if (chosen) return <ChosenCall call={chosen} system={system} canEdit={onAdd !== undefined} />
    const [cause] = system.faults
    return (
      <>
        {cause ? (
          <Cause cause={cause} faults={system.faults} deadEnd={onAdd && deadEndIn(model)} />
        ) : (
          <Hint model={model} canEdit={onAdd !== undefined} />
        )}
        {onAdd && (
          <button
            type="button"
            ref={addButton}
            className="diagram-button in-data-presenting:hidden"
            data-testid="add-call"
            onClick={() => setIsAdding(true)}
          >
            <Plus size={14} aria-hidden="true" />
            <span className="@max-[560px]/diagram:sr-only">{mapText("add>open")}</span>
          </button>
        )}
      </>
    )
  }
  return (
    <div className="map-bar" data-map-bar data-testid="map-bar">
      <div>{content()}</div>
    </div>
  )
}

interface CauseProps {
  readonly cause: CardFault
  readonly faults: readonly CardFault[]
  readonly deadEnd: string | undefined
}

function Cause({ cause, faults, deadEnd }: CauseProps): ReactNode {
  const [canAsk, seesGates, showsPaths] = [useCan("askWhy"), useCan("seeGates"), useCanShowPaths()]
  const hasPath = cause.reachesVisitors === true && seesGates && showsPaths
  const others = otherFaultsText(faults)
  return (
    <p data-testid="map-cause">
      <span className="font-medium" data-spoken-changes>
        {faultSentence(cause, cause.reachesVisitors)}
      </span>{" "}
      {others && <span className="text-muted">{others} </span>}
      {cause.field && (
        <span className="mr-1">
          <FieldLink key={JSON.stringify(cause.field)} field={cause.field} />{" "}
        </span>
      )}
      {(hasPath || canAsk) && (
        <button
          type="button"
          className={linkStyle}
          data-testid="map-why"
          onClick={() => (hasPath ? showRequestPath({ lostAt: baseName(cause.key) }, false) : askObject(cause.key))}
        >
          {mapText("why")}
        </button>
      )}
      {deadEnd && !cause.reachesVisitors && (
        <span className="text-muted"> {mapText("hint>deadEnd", { name: deadEnd })}</span>
      )}
    </p>
  )
}

const namedMax = 3

/** The workloads with a Service that neither a call nor an entrance leads to. */
function uncalledIn({ facts: { system }, graph, units, prefix, collectors }: MapModel): readonly string[] {
  const reached = new Set([
    ...graph.links.map(({ to }) => to),
    ...collectors.keys(),
    ...system.entrances.map(({ key }) => cardOfStop(key, system.backends)),
  ])
  return units
    .filter(({ key, services }) => services.length > 0 && !reached.has(key))
    .map(({ key }) => withoutPrefix(baseName(key), prefix))
}

/** An exposed stand-in without calls, in a system that has some. Its addresses are probably built into its image. */
function deadEndIn({ facts: { system }, graph, entrances }: MapModel): string | undefined {
  const used = entrances.some(({ source }) => source) ? entrances.filter(({ source }) => source) : entrances
  const entered = graph.links.filter(({ from }) => used.some(({ id }) => id === from)).map(({ to }) => to)
  const callsNothing = (card: string): boolean =>
    !graph.links.some(({ from }) => from === card) &&
    system.workloads.some(({ key, editable }) => key === card && editable.length > 0)
  return graph.links.some(({ wire }) => wire.choice) && entered.every(callsNothing) && entered[0]
    ? baseName(entered[0])
    : undefined
}

function Hint({ model, canEdit }: { readonly model: MapModel; readonly canEdit: boolean }): ReactNode {
  const { calls } = model.facts.system
  const seesGates = useCan("seeGates")
  const uncalled = canEdit && !model.isGrouped ? uncalledIn(model) : []
  const named = uncalled.slice(0, uncalled.length > namedMax ? namedMax - 1 : namedMax)
  const names = new Intl.ListFormat(document.documentElement.lang || "en").format(
    uncalled.length > named.length
      ? [...named, mapText("hint>more", { count: uncalled.length - named.length })]
      : named,
  )
  const outside = calls.filter(({ kind }) => kind === "outside")
  const deadEnd = canEdit ? deadEndIn(model) : undefined
  const wordsOf = (): string => {
    if (deadEnd) return `${mapText("hint>deadEnd", { name: deadEnd })} ${mapText("hint>drag")}`
    if (uncalled.length > 0) return `${mapText("hint>uncalled", { names })} ${mapText("hint>drag")}`
    if (!model.graph.links.some(({ wire }) => wire.choice)) return seesGates ? mapText("hint>none") : ""
    if (calls.some(({ isDoubtful }) => isDoubtful)) return mapText("hint>doubtful")
    return mapText(seesGates ? "hint>calls" : "hint>hidden")
  }
  return (
    <p className="text-muted">
      {wordsOf()}{" "}
      {outside.length > 0 && (
        <button
          type="button"
          className={`${linkStyle} @max-[560px]/diagram:hidden`}
          onClick={() => chooseCall(outside[0]?.id)}
        >
          {mapText("hint>outside", { count: outside.length })}
        </button>
      )}
    </p>
  )
}
