import * as Dialog from "@radix-ui/react-dialog"
import { Check, GitCompareArrows, PencilLine, Trash2, X } from "lucide-react"
import { useMemo, useState, type KeyboardEvent, type ReactNode } from "react"
import { useStore } from "zustand"
import { gradedBranch } from "../../view-state/graded-branch.ts"
import { deleteBranch, renameBranch } from "../../cluster/engine/connection.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { compareWith } from "../../cluster/engine/compared-branch.ts"
import { showTab, setBranchesOpen } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { clockText } from "../../platform/time.ts"
import { ExternalTrigger } from "../../widgets/external-trigger.tsx"
import { IconButton } from "../../widgets/icon-button.tsx"
import { showBranch } from "./show-branch.ts"
import { BranchLanes, rowPixels } from "./branch-lanes.tsx"
import { branchRows, type BranchRow } from "./branch-tree.ts"

/** The list of branches, shown above the timeline. */
export function BranchesWindow({ button }: { readonly button: HTMLElement }) {
  const t = useText()
  const count = useWorld(({ timeline }) => timeline?.branches.length ?? 0)
  return (
    <Dialog.Root open onOpenChange={() => setBranchesOpen(false)} modal={false}>
      <Dialog.Trigger asChild>
        <ExternalTrigger button={button} />
      </Dialog.Trigger>
      <Dialog.Portal>
        <Dialog.Content
          className="floating appear fixed bottom-[50px] left-2 max-[560px]:bottom-[84px] z-40 flex max-h-[70vh] w-[min(540px,calc(100vw-16px))] flex-col p-3"
          data-testid="branches-dialog"
        >
          <div className="flex items-start justify-between gap-3">
            <div>
              <Dialog.Title className="font-semibold">{t("branches>title")}</Dialog.Title>
              <Dialog.Description className="text-small text-muted">
                {t(count > 1 ? "branches>hint" : "branches>one")}
              </Dialog.Description>
            </div>
            <Dialog.Close
              aria-label={t("branches>close")}
              className="inline-flex size-7 shrink-0 items-center justify-center rounded text-muted hover:bg-hover hover:text-text"
            >
              <X size={15} aria-hidden="true" />
            </Dialog.Close>
          </div>
          <Rows />
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  )
}

function Rows() {
  const branches = useWorld(({ timeline }) => timeline?.branches)
  const rows = useMemo(() => branchRows(branches ?? []), [branches])
  return (
    <div className="relative mt-2 min-h-0 overflow-y-auto">
      <ul>
        {rows.map((row) => (
          <Row
            key={row.branch.id}
            row={row}
            many={rows.length > 1}
            parent={row.parent === undefined ? undefined : rows[row.parent]?.branch.name}
          />
        ))}
      </ul>
      {rows.length > 1 && <BranchLanes rows={rows} />}
    </div>
  )
}

function Row({
  row: { branch, depth },
  many,
  parent,
}: {
  readonly row: BranchRow
  readonly many: boolean
  readonly parent: string | undefined
}) {
  const t = useText()
  const shown = useWorld((state) => state.branch === branch.id)
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  const [naming, setNaming] = useState(false)
  const from =
    branch.parent === undefined
      ? t("branches>first")
      : t("branches>forked", { parent: parent ?? t("branches>gone"), clock: clockText(epoch, branch.forkedAt) })
  return (
    <li
      className={`flex items-center gap-1 rounded-card ${many ? "pl-[132px]" : "pl-2"} ${shown ? "bg-hover" : ""}`}
      style={{ height: rowPixels }}
      data-testid={`branch-${branch.id}`}
      data-depth={depth}
    >
      {naming ? (
        <NameField id={branch.id} name={branch.name} done={() => setNaming(false)} />
      ) : (
        <>
          <button
            type="button"
            aria-current={shown}
            title={t("branches>show", { name: branch.name })}
            className="grid min-w-0 flex-1 py-1 text-left"
            onClick={() => showBranch(branch)}
            data-testid={`show-branch-${branch.id}`}
          >
            <span className="flex items-center gap-2">
              <span className={`truncate ${shown ? "font-semibold" : ""}`}>{branch.name}</span>
              {shown && (
                <span className="rounded bg-accent px-1 text-tiny font-medium text-on-accent">
                  {t("branches>shown")}
                </span>
              )}
            </span>
            <span className="truncate text-tiny text-muted">
              {t("branches>about", { count: branch.inputs, from, end: clockText(epoch, branch.end) })}
            </span>
          </button>
          <RowButtons id={branch.id} name={branch.name} shown={shown} rename={() => setNaming(true)} />
        </>
      )}
    </li>
  )
}

function RowButtons({
  id,
  name,
  shown,
  rename,
}: {
  readonly id: number
  readonly name: string
  readonly shown: boolean
  readonly rename: () => void
}) {
  const t = useText()
  const isGraded = useStore(gradedBranch) === id
  const [isConfirming, setConfirming] = useState(false)
  const toCompare = (): void => {
    compareWith(id)
    showTab("compare")
    setBranchesOpen(false)
  }
  return (
    <div className="flex shrink-0 items-center">
      {!shown && (
        <IconButton
          icon={GitCompareArrows}
          label={t("branches>compare", { name })}
          className="!size-7"
          onClick={toCompare}
          data-testid={`compare-branch-${id}`}
        />
      )}
      <IconButton
        icon={PencilLine}
        label={t("branches>rename", { name })}
        className="!size-7"
        onClick={rename}
        data-testid={`rename-branch-${id}`}
      />
      {!shown && !isConfirming && (
        <IconButton
          icon={Trash2}
          label={t(isGraded ? "branches>graded" : "branches>delete", { name })}
          disabled={isGraded}
          className="!size-7"
          onClick={() => setConfirming(true)}
          data-testid={`delete-branch-${id}`}
        />
      )}
      {!shown && isConfirming && (
        <button
          type="button"
          // oxlint-disable-next-line jsx-a11y/no-autofocus -- it replaces the button that had focus
          autoFocus
          className="rounded px-1.5 py-1 text-small font-medium text-failed hover:bg-hover"
          onClick={({ currentTarget }) => {
            // Move the focus to the dialog first, because it would be lost when this row disappears.
            currentTarget.closest<HTMLElement>("[role=dialog]")?.focus()
            deleteBranch(id)
          }}
          onBlur={() => setConfirming(false)}
          data-testid={`delete-branch-${id}-sure`}
        >
          {t("branches>deleteSure")}
        </button>
      )}
    </div>
  )
}

function NameField({
  id,
  name,
  done,
}: {
  readonly id: number
  readonly name: string
  readonly done: () => void
}): ReactNode {
  const t = useText()
  const [text, setText] = useState(name)
  const save = (): void => {
    if (text.trim() !== "" && text.trim() !== name) renameBranch(id, text.trim())
    done()
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== "Escape" && event.key !== "Enter") return
    event.preventDefault()
    event.stopPropagation()
    if (event.key === "Enter") save()
    else done()
  }
  return (
    <>
      <input
        // oxlint-disable-next-line jsx-a11y/no-autofocus -- it replaces the button that had focus
        autoFocus
        value={text}
        maxLength={60}
        aria-label={t("branches>name")}
        className="min-w-0 flex-1 rounded-card border border-accent bg-canvas px-2 py-1 outline-none"
        onChange={(event) => setText(event.currentTarget.value)}
        onKeyDown={onKeyDown}
        data-testid="branch-name"
      />
      <IconButton icon={Check} label={t("branches>save")} className="!size-7" onClick={save} />
    </>
  )
}
