module consumer {
  requires io.registrar;
  requires io.registrar.admin;

  opens consumer; // for the JSON of its records
}
