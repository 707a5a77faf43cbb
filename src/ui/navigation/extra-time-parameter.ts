/** The parameter of a link that gives a student extra time: "&extra-time=1.5". */
export const extraTimeParameter = "extra-time"
