import * as Dropdown from "@radix-ui/react-dropdown-menu"
import { Download, Trash2, Undo2 } from "lucide-react"
import { useEffect, useState, type ReactNode } from "react"
import { useText } from "../../widgets/text.ts"
import { MenuHeading } from "../../widgets/menu.tsx"
import { download } from "../../platform/download.ts"
import { clusterDetails, clusterName, clusterText, isSandboxCluster } from "../../cluster/saving/label.ts"
import type { Backup, SavedCluster } from "../../cluster/saving/cluster-store.ts"
import { backupActions } from "./backup-actions.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { MenuItems } from "../../widgets/menu-items.tsx"
import { menuAction, pageActions } from "../../tools/actions/page-actions.ts"
import { openCluster } from "../../navigation/links.ts"
import { clusterStore, useSavedClusters } from "../../cluster/saving/cluster-list.ts"
import {
  deleteRestorably,
  restoreCluster,
  useDeletedClusters,
  type DeletedCluster,
} from "../../cluster/saving/deleted-clusters.ts"
import { usePersistence } from "../../cluster/saving/persistence.ts"
import { useCurrentCluster } from "../../cluster/saving/current-cluster.ts"

const item =
  "flex items-center gap-2 rounded px-2 py-1 outline-none data-disabled:opacity-60 data-highlighted:bg-hover forced-colors:data-highlighted:outline-2"

export function ClusterItems(): ReactNode {
  const t = useText()
  const kept = useSavedClusters((state) => state.clusters)
  const deleted = useDeletedClusters().filter(({ cluster }) => !kept.some(({ id }) => id === cluster.id))
  // A deleted cluster keeps its row, so that Undo appears under the pointer and has the focus.
  const rows = [...kept, ...deleted.map(({ cluster }) => cluster)].toSorted((a, b) => b.keptAt - a.keptAt)
  const seed = useWorld(({ booted }) => booted?.seed)
  const here = useCurrentCluster(({ id }) => id)
  return (
    <>
      <MenuItems
        actions={[menuAction(t, "fresh-cluster", pageActions.fresh), menuAction(t, "open-recording", pageActions.file)]}
      />
      <BackupActions />
      <MenuHeading>{t(rows.length > 0 ? "share>kept" : "share>none")}</MenuHeading>
      {rows.map((each) => (
        <Cluster
          key={each.id}
          kept={each}
          isHere={each.id === here}
          deleted={deleted.find(({ cluster }) => cluster === each)}
        />
      ))}
      <Backups />
      {seed !== undefined && (
        <MenuHeading>
          <span data-testid="seed">{t("app>seed", { seed })}</span>. {t("app>seedHint")}
        </MenuHeading>
      )}
    </>
  )
}

function BackupActions(): ReactNode {
  const t = useText()
  const { isEvictable } = usePersistence()
  return (
    <>
      <Dropdown.Separator className="my-1 h-px bg-line" />
      {isEvictable && (
        <Dropdown.Label className="px-2 py-1 text-tiny text-muted">{t("savedWork>evictable")}</Dropdown.Label>
      )}
      <MenuItems actions={backupActions(t)} />
    </>
  )
}

function Backups() {
  const t = useText()
  const kept = useSavedClusters((state) => state.clusters)
  const [backups, setBackups] = useState<readonly Backup[]>([])
  useEffect(() => void clusterStore.backups().then(setBackups), [kept])
  if (backups.length === 0) return null
  return (
    <>
      <Dropdown.Separator className="my-1 h-px bg-line" />
      <Dropdown.Label className="px-2 py-1 text-tiny text-muted">{t("savedWork>backups")}</Dropdown.Label>
      {backups.map(({ key, kind, content }) => {
        const id = key.replace(/^.*\//, "").slice(0, 8)
        return (
          <Dropdown.Item
            key={key}
            className={item}
            onSelect={() => download(`orrery-${kind}-${id}.json`, content)}
            data-testid={`backup-${kind}`}
          >
            <Download size={14} aria-hidden="true" className="shrink-0 text-muted" />
            {t(`savedWork>${kind}`, { id })}
          </Dropdown.Item>
        )
      })}
    </>
  )
}

interface ClusterProps {
  readonly kept: SavedCluster
  readonly isHere: boolean
  readonly deleted: DeletedCluster | undefined
}

function Cluster({ kept, isHere, deleted }: ClusterProps): ReactNode {
  const t = useText()
  const { id } = kept
  const words = clusterText(t, kept)
  const failure = useSavedClusters(({ unopened }) => unopened.get(id))
  const [isConfirming, setConfirming] = useState(false)
  const press = (event: Event): void => {
    event.preventDefault()
    // The recording of a lesson or a run is what earns its points, and Undo lasts only as long as the tab.
    const mustAsk = !deleted && !isConfirming && !isSandboxCluster(kept)
    setConfirming(mustAsk)
    if (!mustAsk) void (deleted ? restoreCluster(deleted) : deleteRestorably(id))
  }
  const action = deleted ? "share>undoForget" : isConfirming ? "share>confirmForget" : "share>forget"
  return (
    <div className="flex items-center">
      <Dropdown.Item
        disabled={isHere || deleted !== undefined}
        className={`${item} min-w-0 flex-1`}
        onSelect={() => openCluster(kept.id)}
        data-testid="kept"
      >
        <span className="grid min-w-0">
          <span className={`line-clamp-2 break-words ${deleted ? "line-through" : ""}`}>{clusterName(t, kept)}</span>
          {deleted ? (
            <span role="alert" className="text-tiny">
              {t("share>forgotten")}
            </span>
          ) : (
            <span className="truncate text-tiny text-muted">{clusterDetails(t, kept)}</span>
          )}
          {failure && <span className="text-tiny font-medium">{t(`share>unopened>${failure}`)}</span>}
        </span>
        {isHere && <span className="ml-auto shrink-0 text-tiny text-muted">{t("share>here")}</span>}
      </Dropdown.Item>
      {!isHere && (
        <Dropdown.Item
          className={item}
          aria-label={`${t(action)}: ${words}`}
          title={t(action)}
          onBlur={() => setConfirming(false)}
          onSelect={press}
        >
          {deleted ? (
            <span className="flex items-center gap-1 text-small font-medium text-accent">
              <Undo2 size={14} aria-hidden="true" />
              {t(action)}
            </span>
          ) : (
            <Trash2 size={14} aria-hidden="true" className={isConfirming ? "shrink-0 text-failed" : "text-muted"} />
          )}
          {isConfirming && (
            <span role="alert" className="w-32 text-small text-failed">
              {t("share>confirmForget")}
            </span>
          )}
        </Dropdown.Item>
      )}
    </div>
  )
}
