import { ArrowDown, ArrowUp, CircleQuestionMark } from "lucide-react"
import { useEffect, useEffectEvent, useState, type ReactNode } from "react"
import { momentLimits, type Moment } from "../../../worker/protocol/lecture.ts"
import { pace, setMoments } from "../../cluster/engine/connection.ts"
import { refuse, useWorld, world } from "../../cluster/engine/world.ts"
import { openLectureDialog, startLectureTask } from "../../view-state/lecture.ts"
import { useText } from "../../widgets/text.ts"
import { timeText } from "../../cluster/engine/time-text.ts"
import { IconButton } from "../../widgets/icon-button.tsx"
import { Window } from "../../widgets/window.tsx"
import { recaptured, withNewMoment, type Editing } from "./edit.ts"
import { MomentForm } from "./moment-form.tsx"
import { placeOf } from "./playback.ts"
import { isSamePlace, nameOf } from "./script.ts"
import { Button } from "../../widgets/button.tsx"
import { ConfirmButton } from "../../widgets/confirm-button.tsx"

const saveAfterMillis = 300

/** Lists the moments, and edits one. The cluster is paused meanwhile, so that nothing happens unseen. */
export function MomentsDialog({ adds }: { readonly adds: boolean }): ReactNode {
  const t = useText()
  const [before] = useState(world.getState)
  const [{ moments, selected }, setEditing] = useState((): Editing => {
    const here = before.moments.findIndex((moment) => isSamePlace(moment, placeOf(before)))
    return (
      (adds ? withNewMoment(before.moments) : undefined) ?? { moments: before.moments, selected: Math.max(0, here) }
    )
  })
  const save = (): void => {
    const state = world.getState()
    if (state.booted === before.booted && state.moments !== moments) setMoments(moments)
  }
  const saveLatest = useEffectEvent(save)
  useEffect(() => {
    const timer = setTimeout(() => saveLatest(), saveAfterMillis)
    return () => clearTimeout(timer)
  }, [moments])
  useEffect(() => {
    if (before.playing) pace(false, before.speed)
    if (adds && before.moments.length >= momentLimits.count)
      refuse({ message: t("lecture>tooMany", { count: momentLimits.count }) })
    const frame = requestAnimationFrame(() => document.querySelector<HTMLElement>("[data-moment-name]")?.focus())
    return () => cancelAnimationFrame(frame)
  }, [adds, before, t])
  const close = (): void => {
    save()
    if (before.playing) pace(true, before.speed)
    openLectureDialog(undefined)
  }
  const present = (): void => {
    save()
    startLectureTask({ type: "lecture", moment: selected })
  }
  const moment = moments[selected]
  const replace = (edited: Moment): void => setEditing({ moments: moments.with(selected, edited), selected })
  const moveBy = (by: number): void =>
    moment &&
    setEditing({ moments: moments.toSpliced(selected, 1).toSpliced(selected + by, 0, moment), selected: selected + by })
  const remove = (): void =>
    setEditing({ moments: moments.toSpliced(selected, 1), selected: Math.max(0, selected - 1) })
  return (
    <Window
      title={t("lecture>editor>title")}
      about={t("lecture>editor>about")}
      className="flex h-[600px] w-[min(860px,calc(100vw-24px))] flex-col"
      testId="moments"
      close={close}
    >
      <div className="mt-3 flex min-h-0 flex-1 gap-3 max-[640px]:flex-col">
        <div className="flex min-h-0 shrink-0 flex-col rounded-card border border-line max-[640px]:h-32 min-[641px]:w-64">
          <MomentList
            moments={moments}
            selected={selected}
            select={(index) => setEditing({ moments, selected: index })}
          />
          <div className="flex border-t border-line">
            <IconButton
              icon={ArrowUp}
              label={t("lecture>editor>earlier")}
              disabled={selected === 0}
              onClick={() => moveBy(-1)}
            />
            <IconButton
              icon={ArrowDown}
              label={t("lecture>editor>later")}
              disabled={selected >= moments.length - 1}
              onClick={() => moveBy(1)}
            />
            {moment && (
              <ConfirmButton
                key={`${selected} ${moments.length}`}
                className="ml-auto"
                question={t("lecture>editor>removeAgain")}
                onConfirm={remove}
              >
                {t("lecture>editor>remove")}
              </ConfirmButton>
            )}
          </div>
        </div>
        <div className="min-h-0 min-w-0 flex-1 scroll-py-6 overflow-y-auto px-1 pb-1">
          {moment ? (
            <MomentForm moment={moment} index={selected} change={replace} done={close} />
          ) : (
            <p className="text-muted">{t("lecture>editor>empty")}</p>
          )}
        </div>
      </div>
      <div className="mt-3 flex flex-wrap justify-end gap-2">
        <Button variant="secondary" disabled={!moment} onClick={() => moment && replace(recaptured(moment))}>
          {t("lecture>editor>update")}
        </Button>
        <Button variant="secondary" disabled={!moment} onClick={present}>
          {t("lecture>editor>present")}
        </Button>
        <Button variant="primary" onClick={close}>
          {t("lecture>editor>done")}
        </Button>
      </div>
    </Window>
  )
}

function MomentList({ moments, selected, select }: Editing & { readonly select: (index: number) => void }): ReactNode {
  const t = useText()
  const branches = useWorld(({ timeline }) => timeline?.branches)
  const hasBranches = new Set(moments.map(({ branch }) => branch)).size > 1
  return (
    <ol className="min-h-0 flex-1 overflow-y-auto p-1">
      {moments.map((moment, i) => (
        <li key={i}>
          <button
            type="button"
            aria-current={i === selected}
            className="flex w-full items-center gap-2 rounded px-2 py-1 text-left hover:bg-hover aria-[current=true]:bg-hover aria-[current=true]:font-medium"
            onClick={() => select(i)}
          >
            <span className="w-4 shrink-0 text-muted">{i + 1}</span>
            <span className="grid min-w-0 flex-1">
              <span className="truncate">{nameOf(moment, i)}</span>
              <span className="truncate text-tiny font-normal text-muted">
                {timeText(moment.at)}
                {hasBranches && ` · ${branches?.find(({ id }) => id === moment.branch)?.name}`}
              </span>
            </span>
            {moment.prediction && (
              <CircleQuestionMark
                size={14}
                aria-label={t("lecture>prediction>title")}
                className="shrink-0 text-muted"
              />
            )}
          </button>
        </li>
      ))}
    </ol>
  )
}
