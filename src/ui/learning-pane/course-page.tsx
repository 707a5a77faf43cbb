import type { ReactNode } from "react"
import { CourseHome } from "../home/home.tsx"
import { ProgressTransfer } from "../home/progress-transfer.tsx"

/** The course home, with the backup of all saved work. */
export const CoursePage = (): ReactNode => <CourseHome backup={<ProgressTransfer />} />
