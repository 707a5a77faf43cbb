import { useState, type ReactNode } from "react"
import { micros } from "../../../core/base/time.ts"
import type { Text } from "../../../messages/format.ts"
import { headStart } from "../../../worker/protocol/time.ts"
import { world } from "../../cluster/engine/world.ts"
import { openLectureDialog, startLectureTask } from "../../view-state/lecture.ts"
import { useText } from "../../widgets/text.ts"
import { timeText } from "../../cluster/engine/time-text.ts"
import { Window } from "../../widgets/window.tsx"
import { SelectField } from "./fields.tsx"
import { precedes } from "./playback.ts"
import { nameOf, type Place } from "./script.ts"
import { Button } from "../../widgets/button.tsx"

const lengths = [3, 5, 8, 10]

/** The times that an animation can start and end at, and the two that are chosen at first. */
function choicesOf(t: Text) {
  const { moments, branch, now, end } = world.getState()
  const beginning: Place = { branch, at: micros(Math.min(headStart, now)) }
  const [here, last]: [Place, Place] = [
    { branch, at: now },
    { branch, at: end },
  ]
  const named: (readonly [Place, string])[] = [
    [beginning, t("lecture>animation>beginning")],
    ...moments.map((moment, i) => [moment, nameOf(moment, i)] as const),
    [here, t("lecture>animation>now")],
    [last, t("lecture>animation>end")],
  ]
  const from = moments[0] ?? (now < end ? here : beginning)
  return {
    options: named.map(([place, name]) => [place, `${name} (${timeText(place.at)})`] as const),
    from,
    to: moments.findLast((moment) => moment.at > from.at && precedes(from, moment)) ?? last,
  }
}

export function AnimationDialog(): ReactNode {
  const t = useText()
  const [choices] = useState(() => choicesOf(t))
  const [from, setFrom] = useState<Place>(choices.from)
  const [to, setTo] = useState<Place>(choices.to)
  const [seconds, setSeconds] = useState(5)
  const isValid = from.at < to.at && precedes(from, to)
  const close = (): void => openLectureDialog(undefined)
  return (
    <Window
      title={t("lecture>animation>title")}
      about={t("lecture>animation>about")}
      className="w-[min(480px,calc(100vw-24px))] overflow-y-auto"
      testId="animation"
      close={close}
    >
      <div className="mt-3 grid gap-2">
        <SelectField label={t("lecture>animation>from")} value={from} options={choices.options} change={setFrom} />
        <SelectField label={t("lecture>animation>to")} value={to} options={choices.options} change={setTo} />
        <SelectField
          label={t("lecture>animation>length")}
          value={seconds}
          options={lengths.map((count) => [count, t("lecture>animation>seconds", { count })] as const)}
          change={setSeconds}
        />
        <p className="text-small text-muted">{t("lecture>animation>limits")}</p>
        <output className="text-failed">{!isValid && t("lecture>animation>backwards")}</output>
      </div>
      <div className="mt-2 flex justify-end gap-2">
        <Button variant="secondary" onClick={close}>
          {t("lecture>export>cancel")}
        </Button>
        <Button
          variant="primary"
          disabled={!isValid}
          onClick={() =>
            startLectureTask({ type: "animation", clip: { branch: to.branch, from: from.at, to: to.at, seconds } })
          }
        >
          {t("lecture>animation>export")}
        </Button>
      </div>
    </Window>
  )
}
