import { CircleHelp, Diff } from "lucide-react"
import { useEffect, useState, type ReactNode } from "react"
import { culpritKey, type SuspectsListed } from "../../../../worker/protocol/changes.ts"
import { listSuspects } from "../../../cluster/engine/connection.ts"
import { showChanges } from "../../../tools/actions/show-changes.ts"
import type { ComparedMoments } from "../../../view-state/diagram-view.ts"
import { Button, ButtonRow } from "../../../widgets/button.tsx"
import { Card } from "../../../widgets/card.tsx"
import { useText } from "../../../widgets/text.ts"

interface Props {
  /** From the healthy minutes to the alert. */
  readonly past: ComparedMoments
  readonly causeCount: number
  readonly onAnswer: (answer: string) => void
}

/** Asks the learner to name the commit, object or machine at fault, before the debrief does. */
export function CulpritQuestion({ past, causeCount, onAnswer }: Props): ReactNode {
  const t = useText()
  const [suspects, setSuspects] = useState<SuspectsListed>()
  const [chosen, setChosen] = useState("")
  useEffect(() => void listSuspects().then(setSuspects), [])
  const { commits = [], objects = [], machines = [] } = suspects ?? {}
  const groups = {
    commits: commits.map(({ id, subject }) => [culpritKey({ type: "commit", subject }), `${id} ${subject}`]),
    objects: objects.map(({ key, kind, name }) => [key, `${kind} ${name}`]),
    machines: machines.map((name) => [culpritKey({ type: "machine", name }), name]),
  }
  return (
    <Card icon={CircleHelp} title={t("incident>culprit>question")} waits>
      <form
        className="grid grid-cols-1 gap-2"
        onSubmit={(event) => {
          event.preventDefault()
          onAnswer(chosen)
        }}
      >
        <p>{t("incident>culprit>task", { count: causeCount })}</p>
        <select
          // A screen reader keeps the old text of the selected option.
          key={String(suspects === undefined)}
          aria-label={t("incident>culprit>question")}
          value={chosen}
          className="w-full rounded-card border border-line-strong bg-canvas px-1.5 py-1.5"
          onChange={({ currentTarget }) => setChosen(currentTarget.value)}
          data-testid="culprit"
        >
          <option value="">{t(suspects ? "incident>culprit>choose" : "incident>culprit>loading")}</option>
          {(["commits", "objects", "machines"] as const).map((group) => (
            <optgroup key={group} label={t(`incident>culprit>${group}`)} translate="no">
              {groups[group].map(([key, text]) => (
                <option key={text} value={key}>
                  {text}
                </option>
              ))}
            </optgroup>
          ))}
        </select>
        <ButtonRow>
          <Button variant="primary" disappears type="submit" disabled={chosen === ""}>
            {t("incident>submit")}
          </Button>
          <Button icon={Diff} onClick={() => showChanges(past)}>
            {t("changes>title")}
          </Button>
        </ButtonRow>
      </form>
    </Card>
  )
}
