import { useState, type ReactNode } from "react"
import { focus } from "../../../view-state/diagram-focus.ts"
import { Button } from "../../../widgets/button.tsx"
import type { MapModel } from "./model.ts"
import { mapText } from "./text.ts"

interface Props {
  readonly model: MapModel
  readonly onAdd: (from: string, to: string) => void
  readonly onClose: () => void
}

/** Adds a call without dragging: by keyboard, by speech or on a touch screen. */
export function AddCall({ model: { facts, units }, onAdd, onClose }: Props): ReactNode {
  const { workloads } = facts.system
  const callers = workloads.filter(({ editable }) => editable.length > 0).map(({ key }) => key)
  const [from, setFrom] = useState(() => callers.find((key) => key === focus.getState().tabStop) ?? callers[0] ?? "")
  const callees = workloads.filter(({ key, service }) => service && key !== from).map(({ key }) => key)
  const [chosen, setTo] = useState("")
  const to = callees.includes(chosen) ? chosen : callees[0]
  const hasNamespaces = new Set(units.map(({ object }) => object.namespace)).size > 1
  const field = (
    label: string,
    value: string | undefined,
    keys: readonly string[],
    change: (key: string) => void,
  ): ReactNode => (
    <label className="flex items-center gap-1.5">
      {label}
      <select
        // oxlint-disable-next-line jsx-a11y/no-autofocus -- the form replaces the button that had the focus
        autoFocus={keys === callers}
        className="map-select max-w-40"
        translate="no"
        value={value}
        onChange={({ currentTarget }) => change(currentTarget.value)}
      >
        {keys.map((key) => (
          <option key={key} value={key}>
            {key
              .split("/")
              .slice(hasNamespaces ? 1 : 2)
              .join("/")}
          </option>
        ))}
      </select>
    </label>
  )
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- Escape closes it from any of its controls
    <form
      aria-label={mapText("add>open")}
      className="flex flex-wrap items-center justify-center gap-x-3 gap-y-1"
      onKeyDown={({ key }) => key === "Escape" && onClose()}
      onSubmit={(event) => {
        event.preventDefault()
        if (to !== undefined) onAdd(from, to)
        onClose()
      }}
    >
      {field(mapText("add>from"), from, callers, setFrom)}
      {field(mapText("add>to"), to, callees, setTo)}
      <Button type="submit" variant="primary" disabled={to === undefined}>
        {mapText("add>submit")}
      </Button>
      <Button onClick={onClose}>{mapText("add>cancel")}</Button>
    </form>
  )
}
