import type { ReactNode } from "react"
import { momentLimits, type Moment } from "../../../worker/protocol/lecture.ts"
import { calloutLengthMax } from "../../../world/scenarios/direction.ts"
import { world } from "../../cluster/engine/world.ts"
import { diagramView } from "../../view-state/diagram-view.ts"
import { useText } from "../../widgets/text.ts"
import { Field, inputStyle, SelectField, TextField } from "./fields.tsx"
import { newPrediction, PredictionForm } from "./prediction-form.tsx"
import { nameOf } from "./script.ts"
import { drawnCards, storedView, terminalPlaces, viewOf, type MomentView } from "./view.ts"

interface Props {
  readonly moment: Moment
  readonly index: number
  readonly change: (moment: Moment) => void
  /** Called for Enter in the name. */
  readonly done: () => void
}

export function MomentForm({ moment, index, change, done }: Props): ReactNode {
  const t = useText()
  const { prediction, ...withoutPrediction } = moment
  return (
    <div className="grid content-start gap-2">
      <Field label={t("lecture>editor>name")}>
        <input
          className={inputStyle}
          value={moment.name}
          placeholder={nameOf(moment, index)}
          maxLength={momentLimits.name}
          onChange={({ currentTarget }) => change({ ...moment, name: currentTarget.value })}
          onKeyDown={(event) => {
            if (event.key !== "Enter" || event.nativeEvent.isComposing) return
            event.preventDefault()
            done()
          }}
          data-moment-name
        />
      </Field>
      <Field label={t("lecture>editor>notes")}>
        <textarea
          rows={3}
          className={inputStyle}
          value={moment.notes ?? ""}
          placeholder={t("lecture>editor>notesHint")}
          maxLength={momentLimits.notes}
          onChange={({ currentTarget }) => change({ ...moment, notes: currentTarget.value })}
        />
      </Field>
      <ViewFields moment={moment} change={(view) => change({ ...moment, view: storedView(view) })} />
      <label className="mt-1 flex items-center gap-2 font-medium">
        <input
          type="checkbox"
          checked={prediction !== undefined}
          onChange={() => change(prediction ? withoutPrediction : { ...moment, prediction: newPrediction })}
        />
        {t("lecture>editor>ask")}
      </label>
      {prediction && (
        <PredictionForm prediction={prediction} change={(edited) => change({ ...moment, prediction: edited })} />
      )}
    </div>
  )
}

const playbackSeconds = [2, 5, 10, 20, 40]

function ViewFields({
  moment,
  change,
}: {
  readonly moment: Moment
  readonly change: (view: MomentView) => void
}): ReactNode {
  const t = useText()
  const view = viewOf(moment)
  const { focus, camera = [] } = view
  const set = (fields: MomentView): void => change({ ...view, ...fields })
  // The diagram behind the dialog has the moment's cards only if it shows that moment.
  const isShown = Math.abs(world.getState().now - moment.at) < 1_000_000 && diagramView.getState().view === view.diagram
  const cards = [...new Set([...(focus === undefined ? [] : [focus]), ...(isShown ? drawnCards() : [])])].toSorted()
  const isCloseUp = camera.length === 1 && camera[0] === focus
  const cameraChoice = camera.length === 0 ? "whole" : isCloseUp ? "focus" : "cards"
  const closeUpOf = (card: string | undefined): readonly string[] => (card === undefined ? [] : [card])
  return (
    <div className="grid grid-cols-2 gap-2">
      <SelectField
        label={t("lecture>editor>focus")}
        value={focus}
        options={[[undefined, t("lecture>editor>noFocus")], ...cards.map((card) => [card, card] as const)]}
        change={(card) => set({ focus: card, ...(isCloseUp && { camera: closeUpOf(card) }) })}
      />
      <SelectField
        label={t("lecture>editor>camera")}
        value={cameraChoice}
        options={[
          ["whole", t("lecture>editor>cameraWhole")],
          ...(focus === undefined ? [] : [["focus", t("lecture>editor>cameraFocus")] as const]),
          ...(cameraChoice === "cards" ? [["cards", t("lecture>editor>cameraCards")] as const] : []),
        ]}
        change={(choice) => set({ camera: choice === "focus" ? closeUpOf(focus) : [] })}
      />
      <div className="col-span-2">
        <TextField
          label={t("lecture>editor>callout")}
          value={view.callout ?? ""}
          max={calloutLengthMax}
          disabled={focus === undefined}
          change={(callout) => set({ callout })}
        />
      </div>
      <SelectField
        label={t("lecture>editor>terminal")}
        value={view.terminal ?? "hidden"}
        options={terminalPlaces.map((place) => [place, t(`lecture>editor>place>${place}`)] as const)}
        change={(terminal) => set({ terminal })}
      />
      <SelectField<number | undefined>
        label={t("lecture>editor>playback")}
        value={view.seconds}
        options={[
          [undefined, t("lecture>editor>automatic")],
          [0, t("lecture>editor>jump")],
          ...playbackSeconds.map((count) => [count, t("lecture>editor>seconds", { count })] as const),
        ]}
        change={(seconds) => set({ seconds })}
      />
    </div>
  )
}
