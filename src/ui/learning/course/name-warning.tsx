import type { ReactNode } from "react"
import { normalizeStudent, withoutAccents } from "../../../core/base/student-name.ts"
import { useText } from "../../widgets/text.ts"
import { useStudent } from "./student.ts"

/** Warns while a typed name differs from the stored one only in accents or case. */
export function NameWarning({ typed }: { readonly typed: string }): ReactNode {
  const t = useText()
  const name = useStudent()
  if (typed.trim().normalize() === name.normalize() || withoutAccents(typed) !== withoutAccents(name)) return null
  return (
    <p role="alert" className="text-small font-medium" data-testid="name-warning">
      {t(
        normalizeStudent(typed) === normalizeStudent(name) ? "course>student>otherCase" : "course>student>otherAccents",
        { name },
      )}
    </p>
  )
}
