package org.example.other;

public class Base {

    protected record Part(int id) {}
    //        ^ [RecordOutOfReach] Generated code cannot use Part, because it is protected in another package. Make Part public.
}
