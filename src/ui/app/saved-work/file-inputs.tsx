import { readText } from "../../../core/base/decode-text.ts"
import { useText } from "../../widgets/text.ts"
import { backupField, fileField } from "../../platform/choose-file.ts"
import { FileInput } from "../../widgets/file-input.tsx"
import { openFileText, restoreBackup } from "./open-file.ts"

const jsonFiles = "application/json,.json"

/** The hidden inputs for opening a file or a backup. */
export function FileInputs() {
  const t = useText()
  return (
    <>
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
