import { Download, Upload } from "lucide-react"
import type { Text } from "../../../messages/format.ts"
import { chooseBackup } from "../../platform/choose-file.ts"
import type { Action } from "../../widgets/action.ts"
import { downloadBackup } from "./backup/download.ts"

export const backupActions = (t: Text): readonly Action[] => [
  { id: "download-backup", icon: Download, name: t("savedWork>downloadBackup"), run: () => void downloadBackup() },
  { id: "restore-backup", icon: Upload, name: t("savedWork>restoreBackup"), run: chooseBackup },
]
