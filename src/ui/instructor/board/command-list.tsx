import { History, Play } from "lucide-react"
import { useEffect, useState, type ReactNode } from "react"
import { micros, type Micros } from "../../../core/base/time.ts"
import { pace, replayBranch, seek } from "../../cluster/engine/connection.ts"
import { useWorld, world } from "../../cluster/engine/world.ts"
import { useCurrentCluster } from "../../cluster/saving/current-cluster.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { commandsIn, type Command } from "./commands.ts"
import type { OpenedStudent } from "./opened-student.ts"
import { t } from "./text.ts"

/** The commands on the shown branch. Undefined until it has been replayed. */
function useCommands({ saved }: OpenedStudent): readonly Command[] | undefined {
  const branch = useWorld((state) => state.branch)
  const isKnown = useWorld(({ timeline }) => timeline?.branches.some(({ id }) => id === branch) ?? false)
  const isReplaying = useCurrentCluster(({ until }) => until !== undefined)
  const [commands, setCommands] = useState<readonly Command[]>()
  useEffect(() => {
    if (isReplaying || !isKnown) return undefined
    let isCurrent = true
    // The instructor's own branches have no end in the recording.
    const end = saved.branches.find(({ id }) => id === branch)?.end ?? world.getState().now
    void replayBranch(branch, end).then(
      (replay) => isCurrent && setCommands(commandsIn(replay?.terminal ?? [], saved, end)),
    )
    return () => {
      isCurrent = false
    }
  }, [saved, branch, isKnown, isReplaying])
  return commands
}

function showAt(at: Micros): void {
  pace(false, 1)
  seek(at)
}

/** A student's commands on their current step, each with the way to the cluster before and after it. */
export function CommandList({ opened }: { readonly opened: OpenedStudent }): ReactNode {
  const commands = useCommands(opened)
  const [showsAll, setShowsAll] = useState(false)
  const entered = useWorld(({ now }) => commands?.filter(({ at }) => at <= now).length ?? 0)
  if (!commands) return <output className="text-muted">{t("replay>loading")}</output>
  const earlier = showsAll ? 0 : commands.filter(({ at }) => at < opened.place.openedAt).length
  return (
    <>
      {earlier > 0 && (
        <Button disappears className="self-start" onClick={() => setShowsAll(true)}>
          {t("replay>earlier", { count: earlier })}
        </Button>
      )}
      {earlier === commands.length && <p className="text-muted">{t("replay>none")}</p>}
      <ol className="grid grid-cols-1 gap-2">
        {commands.map(
          (command, i) =>
            i >= earlier && <Entry key={command.run} command={command} isNext={i === entered} isAhead={i >= entered} />,
        )}
      </ol>
    </>
  )
}

interface EntryProps {
  readonly command: Command
  /** Whether the cluster is shown at a time before this command. */
  readonly isAhead: boolean
  /** Whether it is the first such command. */
  readonly isNext: boolean
}

const block = "max-h-48 overflow-auto font-mono text-small whitespace-pre"

function Entry({ command: { host, line, stdin, output, at, until }, isAhead, isNext }: EntryProps): ReactNode {
  return (
    <li className="grid grid-cols-1 gap-2" data-testid="student-command">
      {isNext && <output className="border-b-2 border-accent text-small font-medium">{t("replay>here")}</output>}
      <div
        className={`grid grid-cols-1 gap-1.5 rounded-lg border p-2 ${isAhead ? "border-dashed border-line-strong" : "border-line bg-surface"}`}
      >
        <h3 translate="no" className="font-mono font-semibold whitespace-pre-wrap">
          {`${host ?? ""}$ ${line}`}
        </h3>
        {stdin !== "" && (
          <details>
            <summary className="cursor-pointer py-0.5 text-muted">{t("replay>input")}</summary>
            <Text text={stdin} />
          </details>
        )}
        {output !== "" && <Text text={output} />}
        <ButtonRow>
          <Button variant="secondary" icon={History} onClick={() => showAt(micros(at - 1))}>
            {t("replay>before")}
          </Button>
          <Button icon={Play} onClick={() => showAt(until)}>
            {t("replay>after")}
          </Button>
        </ButtonRow>
      </div>
    </li>
  )
}

const Text = ({ text }: { readonly text: string }): ReactNode => (
  // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
  <pre tabIndex={0} translate="no" className={block}>
    {text}
  </pre>
)
