require("./play.cjs")("case_import");
