import * as Tabs from "@radix-ui/react-tabs"
import { TriangleAlert } from "lucide-react"
import type { ReactNode } from "react"
import { offeredViews, showView, useDiagramView } from "../../../view-state/diagram-view.ts"
import { isCalm } from "../../../view-state/panes.ts"
import { useSettings, type Settings } from "../../../view-state/settings.ts"
import { useText } from "../../../widgets/text.ts"
import { TabList, TabTrigger } from "../../../widgets/tab-list.tsx"
import { contentKinds, hasContentFor } from "../../../view-state/cluster-contents.ts"
import { useShallow } from "zustand/react/shallow"
import type { DiagramView } from "../../../../teaching/lessons/contract.ts"
import { useHasOutage } from "./use-has-outage.ts"

/** These draw the whole system. The tab of the first is marked while another view may hide an outage. */
const wholeViews: readonly DiagramView[] = ["cluster", "application"]

function suggestedViews(state: Settings): readonly DiagramView[] {
  if (state.arrangement === "sandbox") return offeredViews.filter((id) => hasContentFor(state.clusterContents, id))
  return isCalm(state) ? [] : offeredViews.filter((id) => hasContentFor(contentKinds, id))
}

/** A view that the activity does not suggest gets its tab when it is first shown. The diagram's menu has them all. */
export function ViewTabs(): ReactNode {
  const t = useText()
  const view = useDiagramView((state) => state.view)
  const visited = useDiagramView((state) => state.visited)
  const suggested = useSettings(useShallow(suggestedViews))
  const listed = offeredViews.filter((id) => id === view || visited.includes(id) || suggested.includes(id))
  const isElsewhere = useHasOutage() && !wholeViews.includes(view)
  const marked = isElsewhere ? wholeViews.find((id) => listed.includes(id)) : undefined
  if (listed.length === 1) return <h2 className="flex-1 px-2.5 font-medium">{t(`views>name>${view}`)}</h2>
  return (
    <Tabs.Root value={view} onValueChange={showView} className="h-full min-w-0 flex-1">
      <TabList label={t("views>title")} value={view}>
        {listed.map((id) => (
          <TabTrigger
            key={id}
            value={id}
            aria-controls="diagram-view"
            title={t(`views>hint>${id}`)}
            aria-description={id === marked ? t("views>showsFault") : undefined}
            data-testid={`view-${id}`}
          >
            {t(`views>name>${id}`)}
            {id === marked && (
              <TriangleAlert size={13} aria-hidden="true" className="ml-1 inline align-[-1px] text-failed" />
            )}
          </TabTrigger>
        ))}
      </TabList>
    </Tabs.Root>
  )
}
