import { readText } from "../../core/base/decode-text.ts"
import { useWorld } from "../engine/world.ts"
import { lazyComponent } from "../lazy.tsx"
import { useText } from "../text.ts"
import { barButton, BarMenu } from "../widgets/bar-button.tsx"
import { backupField, fileField } from "../platform/choose-file.ts"
import { share } from "../saved-clusters/autosave.ts"
import { FileInput } from "../widgets/file-input.tsx"
import { openFileText, restoreBackup } from "./open-file.ts"

const jsonFiles = "application/json,.json"

const ClustersMenu = lazyComponent(async () => (await import("./clusters-menu.tsx")).ClustersMenu)

/** The button that shares the current state. */
export function ShareButton() {
  const t = useText()
  const ready = useWorld(({ booted }) => booted !== undefined)
  return (
    <button
      type="button"
      disabled={!ready}
      className={barButton}
      title={t("share>title")}
      onClick={share}
      data-testid="share-open"
    >
      {t("share>open")}
    </button>
  )
}

/** The menu of saved clusters, and the inputs for opening a file or a backup. */
export function Clusters() {
  const t = useText()
  return (
    <>
      <BarMenu menu={ClustersMenu} data-testid="clusters">
        {t("share>clusters")}
      </BarMenu>
      <FileInput
        id={fileField}
        accept={jsonFiles}
        aria-label={t("share>file")}
        data-testid="file"
        onFiles={([file]) => readText(file).then(openFileText)}
      />
      <FileInput
        id={backupField}
        accept={jsonFiles}
        aria-label={t("savedWork>restoreBackup")}
        data-testid="backup-file"
        onFiles={([file]) => readText(file).then(restoreBackup)}
      />
    </>
  )
}
