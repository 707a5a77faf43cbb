import type { ReactNode } from "react"
import { useStore } from "zustand"
import { groupBy } from "../../../core/base/group.ts"
import { drawn, isCard } from "../../stage/diagram/drawn.ts"
import { present } from "../../stage/diagram/layout/content.ts"
import { groupId, type Box } from "../../stage/diagram/layout/sheet.ts"
import { wordsOf } from "../../stage/diagram/layout/words.ts"
import { showView } from "../../view-state/diagram-view.ts"
import { setSelection, useSettings } from "../../view-state/settings.ts"
import { Button } from "../../widgets/button.tsx"
import { useText } from "../../widgets/text.ts"

/** The most Pods of a large cluster that are listed. The search finds the rest. */
const paintedMax = 100

/** The diagram as text: the cards that it has drawn, each under the heading of its group. */
export function Outline(): ReactNode {
  const t = useText()
  const { boxes, painted, summary } = useStore(drawn)
  const cards = boxes.filter((box) => isCard(box) || (box.subject === undefined && wordsOf(box) !== ""))
  const isHeading = ({ id, parent }: Box): boolean => parent === groupId(id)
  const groups = new Set(cards.filter(isHeading).map(({ parent }) => parent))
  const isMember = (box: Box): boolean => groups.has(box.parent) && !isHeading(box)
  const members = groupBy(cards.filter(isMember), ({ parent = "" }) => parent)
  const pods = painted?.targets() ?? []
  return (
    <section
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
      tabIndex={0}
      aria-label={t("dock>outlineTitle")}
      className="h-full overflow-y-auto px-3 py-2 outline-offset-[-2px]"
      data-testid="outline"
    >
      {cards.length === 0 && (
        <Button variant="secondary" onClick={() => showView("cluster")}>
          {t("outline>showCluster")}
        </Button>
      )}
      {summary && <p className="mb-1.5 px-1 font-medium">{summary}</p>}
      <ul className="grid gap-1.5">
        {cards
          .filter((box) => !isMember(box))
          .map((box) => (
            <Item key={box.id} box={box} members={members.get(groupId(box.id))} />
          ))}
        {present(...pods.slice(0, paintedMax).map(({ id }) => painted?.boxOf(id))).map((box) => (
          <Item key={box.id} box={box} members={undefined} />
        ))}
      </ul>
      {pods.length > paintedMax && (
        <p className="px-1 text-muted">{t("outline>more", { count: pods.length - paintedMax })}</p>
      )}
    </section>
  )
}

function Item({ box, members }: { readonly box: Box; readonly members: readonly Box[] | undefined }): ReactNode {
  const key = box.selects ?? box.id
  const isSelected = useSettings(({ selection }) => selection === key)
  return (
    <li>
      {isCard(box) ? (
        <button
          type="button"
          aria-pressed={isSelected}
          className={`rounded px-1 text-left hover:bg-hover ${isSelected ? "font-semibold" : ""}`}
          onClick={() => setSelection(key)}
        >
          {box.description}
        </button>
      ) : (
        <span className="px-1 text-muted">{wordsOf(box)}</span>
      )}
      {members && (
        <ul className="mt-0.5 ml-4 grid gap-0.5">
          {members.map((member) => (
            <Item key={member.id} box={member} members={undefined} />
          ))}
        </ul>
      )}
    </li>
  )
}
