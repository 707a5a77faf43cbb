import { useId, useState, type ReactNode } from "react"
import { studentMax } from "../../../worker/protocol/grading.ts"
import { setStudent, useStudent } from "../course/student.ts"
import { useText } from "../../widgets/text.ts"
import { Button } from "../../widgets/button.tsx"
import { NameWarning } from "../course/name-warning.tsx"
import { clearError } from "../course/library.ts"

/** Asks once for the name from which the student's assignments are drawn, and then shows it. */
export function StudentName(): ReactNode {
  const t = useText()
  const student = useStudent()
  const [isChanging, setChanging] = useState(false)
  if (student === "" || isChanging) return <NameForm student={student} onClose={() => setChanging(false)} />
  return (
    <p className="flex flex-wrap items-center gap-x-2" data-testid="student">
      {t("course>student>is", { name: student })}
      <Button disappears onClick={() => setChanging(true)}>
        {t("course>student>change")}
      </Button>
    </p>
  )
}

function NameForm({ student, onClose }: { readonly student: string; readonly onClose: () => void }): ReactNode {
  const t = useText()
  const [name, setName] = useState(student)
  const [input, hint] = [useId(), useId()]
  return (
    <form
      className="grid gap-1.5"
      onSubmit={(event) => {
        event.preventDefault()
        setStudent(name)
        clearError()
        onClose()
      }}
    >
      <label htmlFor={input} className="font-semibold">
        {t("course>student>label")}
      </label>
      <div className="flex gap-1.5">
        <input
          id={input}
          required
          pattern=".*\S.*"
          maxLength={studentMax}
          autoComplete="name"
          aria-describedby={hint}
          value={name}
          onChange={({ currentTarget }) => setName(currentTarget.value)}
          className="h-8 min-w-0 flex-1 rounded-lg border border-line-strong bg-canvas px-2"
          data-testid="student-name"
        />
        <Button variant="primary" disappears type="submit">
          {t("course>student>save")}
        </Button>
        {student !== "" && (
          <Button disappears onClick={onClose}>
            {t("course>cancel")}
          </Button>
        )}
      </div>
      <NameWarning typed={name} />
      <p id={hint} className="text-small text-muted">
        {t(student === "" ? "course>student>hint" : "course>student>changeHint")}
      </p>
    </form>
  )
}
