import type { ReactNode } from "react"
import { useWorld } from "../../cluster/engine/world.ts"
import { TaskText } from "../../learning/scenario/task-parts.tsx"

/** What the student was asked in the open drill, incident or exam. Each student has their own draw. */
export function Statement(): ReactNode {
  const run = useWorld(({ scenarioRun }) => (scenarioRun?.isOfLesson ? undefined : scenarioRun))
  if (!run) return null
  const tasks = run.taskList?.tasks.map(({ title, text }, i) => ({ title: `${i + 1}. ${title}`, text }))
  return (
    <div className="grid grid-cols-1 gap-1" data-testid="student-statement">
      {(tasks ?? [{ title: run.title, text: run.description }]).map(({ title, text }) => (
        <details key={title} open={!tasks}>
          <summary className="cursor-pointer py-0.5 font-medium">{title}</summary>
          <TaskText text={text} />
        </details>
      ))}
    </div>
  )
}
