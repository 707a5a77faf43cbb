import { addMessages } from "../../../messages/format.ts"
import { lecture } from "../../../messages/lecture.ts"

// Each part that `index.tsx` loads imports this.
addMessages("lecture", lecture)
