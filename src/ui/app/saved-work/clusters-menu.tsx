import * as Dropdown from "@radix-ui/react-dropdown-menu"
import { Download, Trash2 } from "lucide-react"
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
import { clusterStore, deleteCluster, useSavedClusters } from "../../cluster/saving/cluster-list.ts"
import { usePersistence } from "../../cluster/saving/persistence.ts"
import { useCurrentCluster } from "../../cluster/saving/current-cluster.ts"

const item =
  "flex items-center gap-2 rounded px-2 py-1 outline-none data-disabled:opacity-60 data-highlighted:bg-hover forced-colors:data-highlighted:outline-2"

export function ClusterItems(): ReactNode {
  const t = useText()
  const kept = useSavedClusters((state) => state.clusters)
  const seed = useWorld(({ booted }) => booted?.seed)
  const here = useCurrentCluster(({ id }) => id)
  return (
    <>
      <MenuItems
        actions={[menuAction(t, "fresh-cluster", pageActions.fresh), menuAction(t, "open-recording", pageActions.file)]}
      />
      <BackupActions />
      <MenuHeading>{t(kept.length > 0 ? "share>kept" : "share>none")}</MenuHeading>
      {kept.map((each) => (
        <Cluster key={each.id} kept={each} isHere={each.id === here} />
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

function Cluster({ kept, isHere }: { readonly kept: SavedCluster; readonly isHere: boolean }) {
  const t = useText()
  const { id } = kept
  const words = clusterText(t, kept)
  const failure = useSavedClusters(({ unopened }) => unopened.get(id))
  const [isConfirming, setConfirming] = useState(false)
  return (
    <div className="flex items-center">
      <Dropdown.Item
        disabled={isHere}
        className={`${item} min-w-0 flex-1`}
        onSelect={() => openCluster(kept.id)}
        data-testid="kept"
      >
        <span className="grid min-w-0">
          <span className="line-clamp-2 break-words">{clusterName(t, kept)}</span>
          <span className="truncate text-tiny text-muted">{clusterDetails(t, kept)}</span>
          {failure && <span className="text-tiny font-medium">{t(`share>unopened>${failure}`)}</span>}
        </span>
        {isHere && <span className="ml-auto shrink-0 text-tiny text-muted">{t("share>here")}</span>}
      </Dropdown.Item>
      {!isHere && (
        <Dropdown.Item
          className={item}
          aria-label={`${t(isConfirming ? "share>confirmForget" : "share>forget")}: ${words}`}
          title={t("share>forget")}
          onBlur={() => setConfirming(false)}
          onSelect={(event) => {
            event.preventDefault()
            // The recording of a lesson or a run is what earns its points.
            if (isConfirming || isSandboxCluster(kept)) void deleteCluster(id)
            else setConfirming(true)
          }}
        >
          <Trash2 size={14} aria-hidden="true" className={isConfirming ? "shrink-0 text-failed" : "text-muted"} />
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
