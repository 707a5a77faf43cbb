import { useMemo, useState, type ReactNode } from "react"
import type { LessonTitle } from "../../../teaching/lessons/contract.ts"
import { useText } from "../../widgets/text.ts"
import { withPrerequisites } from "../course/overview.ts"
import { layOutMap, mapColumns, type MapNode } from "./map-layout.ts"
import { LessonLink, StatusIcon, useLessonStatus } from "./parts.tsx"
import { LessonFacts } from "./rows.tsx"
import { TitleText } from "./title-text.tsx"

/** In pixels. Widths are shares of the map's width. */
const rowHeight = 80
const nodeHeight = 54

interface Props {
  readonly lessons: readonly LessonTitle[]
  readonly next: LessonTitle | undefined
}

/** Lessons below their prerequisites. Pointing at one, or focusing it, traces all that it builds on. */
export function CourseMap({ lessons, next }: Props): ReactNode {
  const { nodes, edges, rows } = useMemo(() => layOutMap(lessons), [lessons])
  const [pointed, setPointed] = useState<string>()
  const traced = withPrerequisites(pointed === undefined ? [] : [pointed], lessons)
  const height = (rows - 1) * rowHeight + nodeHeight
  return (
    <div className="rounded-xl border border-line bg-surface px-3 py-6" data-testid="course-map">
      <div className="relative" style={{ height }}>
        <svg
          viewBox={`0 0 ${mapColumns} ${height}`}
          preserveAspectRatio="none"
          aria-hidden="true"
          fill="none"
          className="absolute inset-0 size-full"
        >
          {edges.map(([from, to]) => (
            <path
              key={`${from.lesson.id} ${to.lesson.id}`}
              d={curve(from, to)}
              vectorEffect="non-scaling-stroke"
              className={
                traced.has(to.lesson.id)
                  ? "stroke-accent stroke-2"
                  : `stroke-line-strong ${pointed === undefined && to.row - from.row === 1 ? "opacity-80" : "opacity-20"}`
              }
            />
          ))}
        </svg>
        <ol>
          {nodes.map((node) => (
            <Node
              key={node.lesson.folder}
              node={node}
              isNext={node.lesson.id === next?.id}
              isTraced={traced.has(node.lesson.id)}
              isPointed={node.lesson.id === pointed}
              onPoint={setPointed}
            />
          ))}
        </ol>
      </div>
    </div>
  )
}

function curve(from: MapNode, to: MapNode): string {
  const [x1, y1] = [from.column + 0.5, from.row * rowHeight + nodeHeight]
  const [x2, y2] = [to.column + 0.5, to.row * rowHeight]
  const middle = (y1 + y2) / 2
  return `M${x1} ${y1}C${x1} ${middle} ${x2} ${middle} ${x2} ${y2}`
}

interface NodeProps {
  readonly node: MapNode
  readonly isNext: boolean
  readonly isTraced: boolean
  readonly isPointed: boolean
  readonly onPoint: (id: string | undefined) => void
}

function Node({ node: { lesson, row, column }, isNext, isTraced, isPointed, onPoint }: NodeProps): ReactNode {
  const t = useText()
  const status = useLessonStatus(lesson)
  const point = (): void => onPoint(lesson.id)
  const leave = (): void => onPoint(undefined)
  const border = isTraced || isNext ? "border-accent" : status === "completed" ? "border-ready" : "border-line"
  const side = column < mapColumns / 2 ? "left-0" : "right-0"
  return (
    <li
      className={`absolute px-1 ${isPointed ? "z-10" : ""}`}
      style={{ top: row * rowHeight, left: `${(100 * column) / mapColumns}%`, width: `${100 / mapColumns}%` }}
    >
      <LessonLink
        lesson={lesson}
        className={`relative flex items-center gap-1.5 rounded-lg border bg-raised pr-1 pl-2 ${border} ${isNext ? "ring-3 ring-accent/25" : ""}`}
        style={{ height: nodeHeight }}
        onPointerEnter={point}
        onPointerLeave={leave}
        onFocus={point}
        onBlur={leave}
        onKeyDown={({ key }) => key === "Escape" && leave()}
        data-testid={`lesson-${lesson.id}`}
      >
        <StatusIcon status={status} />
        <span className="line-clamp-3 min-w-0 text-small font-medium tracking-tight">
          <TitleText of={lesson} />
        </span>
        {isNext && (
          <span className="absolute -top-2 left-2 rounded-full bg-accent px-1.5 text-tiny font-semibold text-on-accent">
            {t("course>next")}
          </span>
        )}
        <span
          className={isPointed ? `floating pointer-events-none absolute top-full mt-1.5 w-72 p-3 ${side}` : "sr-only"}
        >
          <LessonFacts lesson={lesson} />
        </span>
      </LessonLink>
    </li>
  )
}
