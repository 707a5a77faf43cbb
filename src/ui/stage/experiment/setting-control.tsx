import { useId, useRef, type ReactNode } from "react"
import { measureText } from "../../../messages/history-text.ts"
import type { Setting, SettingLine, SettingValue } from "../../../worker/protocol/experiment.ts"
import type { ExperimentController } from "./experiment-store.ts"

interface Props {
  readonly setting: Setting
  readonly value: SettingValue
  readonly controller: ExperimentController
}

/** Key presses closer together than this count as one change. */
const gestureMillis = 700

export function SettingControl({ lines, ...props }: Props & { readonly lines: readonly SettingLine[] }): ReactNode {
  const { setting, controller } = props
  const line = lines.findLast(({ settings }) => settings.includes(setting.name))
  return (
    <div
      className="flex min-w-0 flex-[1_1_200px] flex-wrap content-start items-center gap-x-6 gap-y-1"
      onPointerEnter={() => controller.pointAt(setting.name)}
    >
      <div className="min-w-0 flex-[1_1_240px]">
        {setting.control === "slider" ? <Slider {...props} /> : <Choices {...props} />}
      </div>
      {line && (
        <code
          translate="no"
          data-testid="setting-line"
          className="min-w-0 flex-[1_1_240px] leading-4 wrap-anywhere text-muted"
        >
          {line.parent}
          <span className={`block ${line.parent && "pl-[2ch]"}`}>
            <mark className="rounded-sm bg-accent/12 px-0.5 text-text">{line.text}</mark>
          </span>
        </code>
      )}
    </div>
  )
}

function Slider({ setting: { name, label, unit, values }, value, controller }: Props): ReactNode {
  const id = useId()
  const gesture = useRef({ isDragging: false, changedAt: -Infinity })
  const [min = 0, second = 1] = values.map(Number)
  const step = Number((second - min).toPrecision(10))
  const change = (position: number, now: number): void => {
    const { isDragging, changedAt } = gesture.current
    const isSameGesture = isDragging ? changedAt > 0 : now - changedAt < gestureMillis
    gesture.current.changedAt = now
    controller.choose(name, values[Math.round((position - min) / step)] ?? value, isSameGesture)
  }
  return (
    <>
      <div className="flex justify-between gap-2">
        <label htmlFor={id} className="font-medium">
          {label}
        </label>
        <span aria-hidden="true" className="font-semibold text-accent tabular-nums">
          {measureText(value, unit)}
        </span>
      </div>
      <input
        id={id}
        type="range"
        min={min}
        max={Number(values.at(-1))}
        step={step}
        value={Number(value)}
        aria-valuetext={measureText(value, unit)}
        className="block h-6 w-full cursor-pointer rounded-full accent-accent -outline-offset-2"
        onPointerDown={() => (gesture.current = { isDragging: true, changedAt: -Infinity })}
        onKeyDown={() => (gesture.current.isDragging = false)}
        onChange={({ currentTarget, timeStamp }) => change(currentTarget.valueAsNumber, timeStamp)}
      />
    </>
  )
}

function Choices({ setting: { name, label, unit, values }, value, controller }: Props): ReactNode {
  const group = useId()
  return (
    <fieldset className="flex flex-wrap gap-1">
      <legend className="mb-1 font-medium">{label}</legend>
      {values.map((choice) => (
        <label
          key={String(choice)}
          className="flex min-h-7 cursor-pointer items-center gap-1.5 rounded-card border border-line bg-canvas px-2 wrap-anywhere has-checked:border-accent"
        >
          <input
            type="radio"
            name={group}
            checked={choice === value}
            className="accent-accent"
            onChange={() => controller.choose(name, choice)}
          />
          {measureText(choice, unit)}
        </label>
      ))}
    </fieldset>
  )
}
