import type { ReactNode } from "react"
import type { Course, LessonTitle } from "../../../teaching/lessons/contract.ts"
import { useProgress } from "../course/progress.ts"

interface Props {
  readonly tracks: readonly Course[]
  readonly next: LessonTitle | undefined
}

const [innerRadius, outerRadius] = [34, 112]

/** The course as an orrery: an orbit for each track, the smallest innermost, and on it a planet for each lesson. */
export function Orbits({ tracks, next }: Props): ReactNode {
  const journeys = useProgress((state) => state.journeys)
  const orbits = tracks.toSorted((a, b) => a.lessons.length - b.lessons.length)
  return (
    <svg viewBox="-124 -124 248 248" aria-hidden="true" className="hidden size-60 shrink-0 @xl:block">
      <circle r="18" className="fill-accent opacity-15" />
      <circle r="10" className="fill-accent" />
      {orbits.map(({ title, lessons }, orbit) => {
        const radius =
          outerRadius - ((outerRadius - innerRadius) * (orbits.length - 1 - orbit)) / Math.max(1, orbits.length - 1)
        return (
          <g key={title}>
            <circle r={radius} className="fill-none stroke-line" />
            {lessons.map(({ id }, i) => {
              const turn = `rotate(${(360 * i) / lessons.length + 47 * (orbits.length - 1 - orbit)}) translate(0 ${-radius})`
              const isDone = journeys[id]?.doneAt !== undefined
              return (
                <g key={id} transform={turn}>
                  {id === next?.id && <circle r="10" className="fill-accent opacity-25" />}
                  <circle
                    r={isDone || id === next?.id ? 5 : 3}
                    className={
                      isDone ? "fill-ready" : id === next?.id ? "fill-accent" : "fill-raised stroke-line-strong"
                    }
                  />
                </g>
              )
            })}
          </g>
        )
      })}
    </svg>
  )
}
